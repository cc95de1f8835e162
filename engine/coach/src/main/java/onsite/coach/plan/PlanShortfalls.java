package onsite.coach.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.coach.loop.RoundKind;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.ReportedProblems;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// Explains what didn't fit into a plan.
final class PlanShortfalls {
    private static final int NAMES_MOST = 5;

    /// Six hours, less the time that stays free after a mock round or two.
    private static final int LONG_DAY = 330;

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMMM d", Locale.US);

    private final List<String> sentences = new ArrayList<>();

    List<String> sentences() {
        return sentences;
    }

    void missed(PlanProgress standing, StudyTime time) {
        int missed = standing.missedDays();
        if (missed == 0) {
            return;
        }
        sentences.add("You missed %s of %s. The days ahead don't get longer: you still practice %s."
                .formatted(
                        missed,
                        HumanFormat.count(standing.studyDays(), "study day"),
                        time.byDay().isEmpty() ? time.words() + " a day" : time.words()));
    }

    /// @param met exercises that are planned or were practiced
    void topics(List<PlannableExercises.Topic> topics, Set<ExerciseId> met) {
        List<String> untouched = topics.stream()
                .filter(topic -> Collections.disjoint(met, topic.problems()))
                .map(PlannableExercises.Topic::name)
                .toList();
        if (!untouched.isEmpty()) {
            sentences.add("Topics you won't get to: " + shortened(untouched) + ".");
        }
    }

    /// @param left problems of the candidate's list that are neither solved nor planned
    void list(int left, boolean isPaths) {
        if (left > 0 && isPaths) {
            sentences.add("You won't get to " + HumanFormat.count(left, "problem")
                    + " on the learning paths. The plan starts with the patterns that are asked most.");
        } else if (left > 0) {
            sentences.add("You won't get to "
                    + HumanFormat.count(left, "problem")
                    + " on your list. The plan has the ones that are asked most.");
        }
    }

    void loop(Company company) {
        sentences.add("There's no time for a whole mock loop for " + company.name() + ". Try one on a day off.");
    }

    /// Names the mock rounds that readiness will still lack on the day of each interview.
    ///
    /// @param planned the history once the plan is over
    void mocks(InterviewTarget target, StudyHistory planned, LocalDate today) {
        SortedMap<LocalDate, SortedSet<RoundKind>> kinds = new TreeMap<>();
        target.interviews()
                .forEach(interview -> interview
                        .rounds()
                        .forEach(round -> kinds.computeIfAbsent(interview.date(), _ -> new TreeSet<>())
                                .add(RoundKind.of(round))));
        kinds.tailMap(today.plusDays(1)).forEach((date, ofDay) -> {
            List<String> lacking = new ArrayList<>();
            for (RoundKind kind : ofDay) {
                int more = MockSchedule.needed(kind) - planned.mocksBefore(date, kind);
                if (more > 0) {
                    lacking.add(kind.label() + " (" + more + ")");
                }
            }
            if (!lacking.isEmpty()) {
                sentences.add("Before %s, the plan has fewer mock rounds than Progress asks for. Still needed: %s."
                        .formatted(DAY.format(date), String.join(", ", lacking)));
            }
        });
    }

    /// @param met exercises that are planned or were practiced
    void reported(InterviewTarget target, Set<ExerciseId> met) {
        for (InterviewTarget.Interview interview : target.interviews()) {
            if (interview.company().isEmpty()
                    || interview.rounds().stream().noneMatch(round -> round.type() == RoundType.CODING)) {
                continue;
            }
            Company company = interview.company().get();
            long left = company.reported().stream()
                    .flatMap(reported -> reported.all().stream())
                    .filter(slug -> !met.contains(ExerciseId.problem(slug)))
                    .count();
            String where =
                    company.reported().filter(ReportedProblems::isOwn).isPresent() ? "on your list for" : "reported at";
            String sentence = "You won't practice %s %s %s. Mock rounds may ask some."
                    .formatted(HumanFormat.count(left, "problem"), where, company.name());
            if (left > 0 && !sentences.contains(sentence)) {
                sentences.add(sentence);
            }
        }
    }

    /// Recommends a day off if long days run for more than a week.
    void rest(List<PlanDay> days) {
        int run = 0;
        LocalDate previous = LocalDate.MIN;
        for (PlanDay day : days) {
            if (day.minutes() >= LONG_DAY) {
                run = day.date().equals(previous.plusDays(1)) ? run + 1 : 1;
                previous = day.date();
            }
            if (run > DayOfWeek.values().length) {
                sentences.add("Your plan has over a week of long days without a break. Take a day off each week.");
                return;
            }
        }
    }

    void sharedDays(InterviewTarget target) {
        target.interviews().stream()
                .collect(Collectors.groupingBy(InterviewTarget.Interview::date, TreeMap::new, Collectors.counting()))
                .forEach((date, count) -> {
                    if (count > 1) {
                        sentences.add(
                                "You have %d interviews on %s, so they share the days before. Ask to move one if you can."
                                        .formatted(count, DAY.format(date)));
                    }
                });
    }

    private static String shortened(List<String> names) {
        return names.size() <= NAMES_MOST
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MOST)) + " and " + (names.size() - NAMES_MOST) + " more";
    }
}
