package onsite.debrief;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;

/// The one request that gets a round its grade and its debrief, and the reading of the reply. Any chat can answer it.
///
/// @param earlier debriefs of the same kind of round, newest first
public record DebriefRequest(Round round, List<Earlier> earlier) {

    private static final String INSTRUCTIONS = Prompts.read("debrief.md");
    private static final String RETRY_INSTRUCTIONS = Prompts.read("retry.md");
    private static final String CLOSING = "How your reply ends";
    private static final int WEAKNESSES_MAX = 3;
    private static final int CODE_LENGTH = 6;

    /// Unlike `\b`, it also matches before the underscore that ends italics.
    private static final String WORD_END = "(?![a-z0-9])";

    private static final Pattern GRADE = field("Grade", "(strong[ -]no|strong[ -]yes|no|yes)" + WORD_END);
    private static final Pattern VERDICT = field("Verdict", "(not better|better)" + WORD_END);
    private static final Pattern LEVEL = field("Level", "(junior|mid|senior|staff|none)" + WORD_END);
    private static final Pattern WEAKNESSES = field("Weaknesses", "(.*)");
    private static final Pattern CONFIRMED = field("Confirmed", "(.*)");
    private static final Pattern END = field("End", "([0-9a-f]{" + CODE_LENGTH + "})" + WORD_END);
    private static final Pattern ANY_CLOSING = field("(?:Level|Weaknesses|Confirmed|Check|End)", "");
    private static final Pattern RULE_OR_BLANK = Pattern.compile("[\\h*_-]*");
    private static final Pattern CONFIRMATION = Pattern.compile("(?i)\\bC(\\d{1,4})\\W{1,4}(\\d{1,5})");

    /// The message is a sentence for the candidate.
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        Unusable(String sentence) {
            super(sentence);
        }

        public String sentence() {
            return String.valueOf(getMessage());
        }
    }

    /// @param title such as `Two Sum, mock round`
    public record Earlier(String title, LocalDate day, Debrief debrief) {

        private static final int CHARACTERS_MAX = 2_500;

        static String text(List<Earlier> all) {
            return all.stream()
                    .map(Earlier::text)
                    .collect(Collectors.joining("\n\n", "## Their earlier debriefs\n\n", ""));
        }

        private String text() {
            String weaknesses = debrief.weaknesses().stream().map(Habit::id).collect(Collectors.joining(", "));
            return "%s, %s. Weaknesses: %s.\n%s"
                    .formatted(
                            day,
                            HumanFormat.oneLine(title),
                            weaknesses.isEmpty() ? "none" : weaknesses,
                            Round.indented(
                                    HumanFormat.truncate(QuoteCheck.withoutLinks(debrief.text()), CHARACTERS_MAX)));
        }
    }

    public DebriefRequest {
        earlier = List.copyOf(earlier);
    }

    /// A line such as `Grade: yes`, with whatever Markdown a chat has put around it.
    static Pattern field(String name, String value) {
        return Pattern.compile("(?im)^[\\h*_#`>-]*" + name + "[\\h*_`]*:[\\h*_`]*" + value + ".*$");
    }

    /// For the model in Setup, which takes the [GradingCheck] by itself.
    public String text() {
        return text("");
    }

    /// For a chat or an app, whose model Onsite doesn't know.
    public String textWithCheck() {
        return text(check().section());
    }

    private GradingCheck check() {
        return new GradingCheck(code().hashCode());
    }

    private String text(String check) {
        var text = new StringJoiner("\n\n");
        text.add((round.retry().isPresent() ? RETRY_INSTRUCTIONS : INSTRUCTIONS)
                .replace("{level}", round.level().label().toLowerCase(Locale.ROOT)));
        text.add(round.text());
        if (!earlier.isEmpty()) {
            text.add(Earlier.text(earlier));
        }
        if (!round.claims().isEmpty()) {
            text.add("## Claims to check").add(claims());
        }
        if (!check.isEmpty()) {
            text.add(check);
        }
        return text.add(closing(!check.isEmpty())).toString();
    }

    private String claims() {
        return IntStream.range(0, round.claims().size())
                .mapToObj(i -> "C" + (i + 1) + ". "
                        + HumanFormat.oneLine(round.claims().get(i).statement()))
                .collect(Collectors.joining("\n"));
    }

    private String closing(boolean hasCheck) {
        var lines = new StringJoiner(
                "\n",
                "## " + CLOSING
                        + "\n\nA program reads these lines, and the candidate doesn't see them. Put them last.\n\n",
                "");
        if (round.retry().isEmpty()) {
            lines.add(
                    "- `Level: ` and the highest level that this round would pass at: junior, mid, senior, staff or none.");
            lines.add("- `Weaknesses: ` and up to three of these, the main one first, or none: "
                    + Stream.of(Habit.values())
                            .map(habit -> habit.id() + " (" + habit.goal().toLowerCase(Locale.ROOT) + ")")
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        if (!round.claims().isEmpty()) {
            lines.add(
                    "- `Confirmed: ` and each claim that their own words bear out, with that line, such as `C2 [7]`; or none.");
        }
        if (hasCheck) {
            lines.add("- " + GradingCheck.ANSWER);
        }
        return lines.add("- `End: " + code() + "`").toString();
    }

    /// Shows that a reply is whole, and about these words.
    private String code() {
        return UUID.nameUUIDFromBytes((round.task() + round.digest()).getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, CODE_LENGTH);
    }

    /// Reads the reply to [#text].
    ///
    /// @param canGrade whether the model has passed the [GradingCheck]
    public Debrief read(String reply, Reader reader, boolean canGrade) throws Unusable {
        if (reply.contains(CLOSING)) {
            throw new Unusable("That's the request. Send it to your chat, and paste what the chat replies.");
        }
        Matcher opening = opening().matcher(reply);
        if (!opening.find()) {
            throw new Unusable("The reply has no line that begins with “"
                    + (round.retry().isPresent() ? "Verdict" : "Grade") + ":”.");
        }
        String rest = reply.substring(opening.end());
        String end = last(END, rest)
                .orElseThrow(() -> new Unusable("The reply is cut off, because its last line is missing."));
        if (!end.equalsIgnoreCase(code())) {
            throw new Unusable("The reply belongs to another round, or to an earlier version of your words.");
        }
        String text = new QuoteCheck(round.timeline()).apply(body(rest));
        if (text.isBlank()) {
            throw new Unusable("The reply has a grade, but no debrief.");
        }
        String word = opening.group(1).toLowerCase(Locale.ROOT).replace(' ', '-');
        return new Debrief(
                        Grade.of(word),
                        canGrade,
                        "",
                        round.level(),
                        last(LEVEL, rest).flatMap(id -> Level.of(id.toLowerCase(Locale.ROOT))),
                        round.retry().map(_ -> word.equals("better")),
                        text,
                        weaknesses(last(WEAKNESSES, rest).orElse("")),
                        canGrade ? confirmed(last(CONFIRMED, rest).orElse("")) : Map.of(),
                        Optional.of(reader),
                        round.digest())
                .under(round.measured().ceiling());
    }

    /// Reads the reply to [#textWithCheck].
    public Debrief readWithCheck(String reply, Reader reader) throws Unusable {
        return read(reply, reader, check().isPassedBy(reply));
    }

    /// The finished lines of a reply that's still arriving, without its grade.
    public String preview(String soFar) {
        Matcher opening = opening().matcher(soFar);
        int end = soFar.lastIndexOf('\n');
        return opening.find() && opening.end() < end
                ? new QuoteCheck(round.timeline()).apply(body(soFar.substring(opening.end(), end)))
                : "";
    }

    private Pattern opening() {
        return round.retry().isPresent() ? VERDICT : GRADE;
    }

    /// Without the closing lines and whatever follows them, and without a repeated grade, which has no ceiling yet.
    private String body(String rest) {
        int end = END.matcher(rest).results().mapToInt(MatchResult::start).max().orElse(rest.length());
        List<String> lines = new ArrayList<>(rest.substring(0, end).lines().toList());
        lines.removeIf(opening().asMatchPredicate());
        dropClosingLines(lines);
        // A chat may have put the closing lines into a code block.
        boolean endsInCode = lines.stream().filter(DebriefRequest::isFence).count() % 2 == 1;
        if (endsInCode && isFence(lines.getLast())) {
            lines.removeLast();
            dropClosingLines(lines);
        }
        return String.join("\n", lines).strip();
    }

    private static void dropClosingLines(List<String> lines) {
        Predicate<String> isClosing = RULE_OR_BLANK.asMatchPredicate().or(ANY_CLOSING.asMatchPredicate());
        while (!lines.isEmpty() && isClosing.test(lines.getLast())) {
            lines.removeLast();
        }
    }

    private static boolean isFence(String line) {
        return line.stripLeading().startsWith("```");
    }

    private static Optional<String> last(Pattern field, String text) {
        return field.matcher(text).results().map(found -> found.group(1)).reduce((_, later) -> later);
    }

    private static List<Habit> weaknesses(String ids) {
        return Stream.of(ids.toLowerCase(Locale.ROOT)
                        .replaceAll("\\([^()]*\\)", "")
                        .split("[^a-z-]+"))
                .flatMap(id -> KebabCaseEnum.of(Habit.class, id).stream())
                .distinct()
                .limit(WEAKNESSES_MAX)
                .toList();
    }

    /// Only a line of the candidate's can bear a claim out.
    private Map<String, Integer> confirmed(String list) {
        Map<String, Integer> confirmed = new HashMap<>();
        CONFIRMATION.matcher(list).results().forEach(found -> {
            int claim = Integer.parseInt(found.group(1));
            int line = Integer.parseInt(found.group(2));
            if (claim >= 1
                    && claim <= round.claims().size()
                    && round.timeline()
                            .line(line)
                            .filter(Timeline.Entry::isTheirs)
                            .isPresent()) {
                confirmed.put(round.claims().get(claim - 1).id(), line);
            }
        });
        return confirmed;
    }
}
