package onsite.app.study.progress;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.TextLayout;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewReplay;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.text.HumanFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "replay", description = "Shows the FSRS-6 memory state after each review.")
public final class FsrsReplayCommand implements Callable<Integer> {
    private static final double DAY_MOST = 100_000;

    private final CommandContext context;

    @Option(names = "--ratings", required = true, paramLabel = "R,R,…", description = "1 again, 2 hard, 3 good, 4 easy")
    private String ratings = "";

    @Option(
            names = "--days",
            required = true,
            paramLabel = "D,D,…",
            description = "day of each review, counted from the first; 0.5 is half a day")
    private String days = "";

    @Option(names = "--no-steps", description = "leave out the first steps, which last only minutes")
    private boolean noSteps;

    @Option(names = "--json", description = "print one JSON list")
    private boolean json;

    public FsrsReplayCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        SchedulerSettings schedule = noSteps ? SchedulerSettings.DEFAULT.withoutSteps() : SchedulerSettings.DEFAULT;
        List<ReviewReplay.Step> steps = ReviewReplay.of(schedule, reviews());
        if (json) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            steps.forEach(step -> list.add(json(step)));
            context.out().println(list);
        } else {
            print(steps);
        }
        return ExitCode.DONE;
    }

    private List<ReviewReplay.Review> reviews() {
        List<String> ratingWords = words(ratings);
        List<String> dayWords = words(days);
        if (ratingWords.size() != dayWords.size()) {
            throw new BadInputException("Each rating needs a day, but there are %s ratings and %s days."
                    .formatted(ratingWords.size(), dayWords.size()));
        }
        List<ReviewReplay.Review> reviews = new ArrayList<>();
        double last = 0;
        for (int i = 0; i < ratingWords.size(); i++) {
            double day = day(dayWords.get(i));
            if (i == 0 && day != 0) {
                throw new BadInputException(
                        "Days count from the first review, so the first one is 0, not " + dayWords.get(i) + ".");
            }
            if (day < last) {
                throw new BadInputException("Day %s comes after day %s. List the reviews in order."
                        .formatted(dayWords.get(i), dayWords.get(i - 1)));
            }
            last = day;
            reviews.add(new ReviewReplay.Review(rating(ratingWords.get(i)), day));
        }
        return reviews;
    }

    private static List<String> words(String list) {
        return List.of(list.strip().split("\\s*,\\s*", -1));
    }

    private static Rating rating(String word) {
        try {
            return Rating.of(Integer.parseInt(word)).orElseThrow(() -> notARating(word));
        } catch (NumberFormatException e) {
            throw notARating(word);
        }
    }

    private static BadInputException notARating(String word) {
        return new BadInputException("'" + word + "' isn't a rating. Use 1 (again), 2 (hard), 3 (good) or 4 (easy).");
    }

    private static double day(String word) {
        double day;
        try {
            day = Double.parseDouble(word);
        } catch (NumberFormatException e) {
            throw new BadInputException("'" + word + "' isn't a day. Use a number, such as 0, 2 or 11.5.");
        }
        if (!(day >= 0 && day <= DAY_MOST)) {
            throw new BadInputException("Day " + word + " is out of range. Use 0 to 100000.");
        }
        return day;
    }

    private static ObjectNode json(ReviewReplay.Step step) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("rating", step.review().rating().number());
        double day = step.review().day();
        if (day == Math.rint(day)) {
            node.put("day", (long) day);
        } else {
            node.put("day", day);
        }
        node.put("stability", step.memory().state().stability());
        node.put("difficulty", step.memory().state().difficulty());
        node.put("retrievability", step.retrievability());
        node.put("intervalDays", step.intervalDays());
        return node;
    }

    private void print(List<ReviewReplay.Step> steps) {
        var out = context.out();
        out.println("     day  rating  recall before   stability  difficulty  next review  state");
        for (ReviewReplay.Step step : steps) {
            out.println(TextLayout.right(number(step.review().day(), 3), 8)
                    + "  "
                    + TextLayout.padded(step.review().rating().id(), 6)
                    + TextLayout.right(number(100 * step.retrievability(), 1) + "%", 15)
                    + TextLayout.right(number(step.memory().state().stability(), 4), 12)
                    + TextLayout.right(number(step.memory().state().difficulty(), 4), 12)
                    + TextLayout.right(interval(step.memory().interval()), 13)
                    + "  "
                    + step.memory().phase().name().toLowerCase(Locale.ROOT));
        }
    }

    private static String number(double value, int decimals) {
        return value == Math.rint(value) && decimals == 3
                ? String.valueOf((long) value)
                : String.format(Locale.ROOT, "%." + decimals + "f", value);
    }

    private static String interval(Duration interval) {
        long days = interval.toDays();
        if (days > 0) {
            return "in " + HumanFormat.count(days, "day");
        }
        return "in " + (interval.toSecondsPart() == 0 ? interval.toMinutes() : interval.toMinutes() + ".5") + " min";
    }
}
