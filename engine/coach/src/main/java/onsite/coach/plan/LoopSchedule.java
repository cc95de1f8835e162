package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Round;

/// Puts a rehearsal before each interview: its rounds in order, on the last study days. The day before an interview
/// stays free. A loop is left out if it would take more than a third of the time until then. An interview of one round
/// gets a plain mock round, however long that is.
final class LoopSchedule {
    private final InterviewTarget target;
    private final List<LocalDate> studyDays;
    private final Map<LocalDate, List<StudySession>> byDate = new HashMap<>();
    private final List<Company> leftOut = new ArrayList<>();

    LoopSchedule(InterviewTarget target, LocalDate startedOn) {
        this.target = target;
        List<InterviewTarget.Interview> interviews = target.interviews();
        Set<LocalDate> dates =
                interviews.stream().map(InterviewTarget.Interview::date).collect(Collectors.toSet());
        studyDays = startedOn
                .datesUntil(interviews.getLast().date())
                .filter(day -> !target.isOff(day) && !dates.contains(day))
                .toList();
        Set<LocalDate> eves = new HashSet<>();
        // A company's loop always starts its next stage, so a later stage has to wait until that one is over.
        Map<Slug, LocalDate> earlierStages = new HashMap<>();
        LocalDate previous = LocalDate.MIN;
        for (InterviewTarget.Interview interview : interviews) {
            List<LocalDate> days =
                    studyDays.stream().filter(interview.date()::isAfter).toList();
            if (!days.isEmpty() && interview.company().isPresent()) {
                eves.add(days.getLast());
                Company company = interview.company().get();
                List<LocalDate> free = days.stream()
                        .filter(day -> !eves.contains(day) && !byDate.containsKey(day))
                        .toList();
                if (interview.rounds().size() == 1) {
                    placeSingle(interview.rounds().getFirst(), days, free);
                } else {
                    List<LocalDate> usable = free.stream()
                            .filter(earlierStages.getOrDefault(company.slug(), LocalDate.MIN)::isBefore)
                            .toList();
                    placeLoop(company, free, usable, (int)
                            free.stream().filter(previous::isBefore).count());
                }
                earlierStages.put(company.slug(), interview.date());
            }
            previous = interview.date();
        }
    }

    /// The first day is for practice. With no other day left, the day before the interview has to do.
    private void placeSingle(Round round, List<LocalDate> days, List<LocalDate> free) {
        Stream.concat(free.reversed().stream(), days.reversed().stream())
                .filter(day -> !day.equals(days.getFirst()) && !byDate.containsKey(day))
                .filter(day -> target.hasRoom(day, round.minutes()))
                .findFirst()
                .ifPresent(day -> byDate.put(day, List.of(StudySession.mock(round))));
    }

    /// @param usable those of the free days on which the loop can take place
    /// @param since how many of the free days come after the previous interview
    private void placeLoop(Company company, List<LocalDate> free, List<LocalDate> usable, int since) {
        List<Round> rounds = company.usualRounds();
        int longest = rounds.stream().mapToInt(Round::minutes).max().orElseThrow();
        int leastPerDay = Math.ceilDiv(rounds.size(), Math.max(1, since));
        List<LocalDate> slots = new ArrayList<>();
        for (LocalDate day : usable.reversed()) {
            // At least one day of practice comes first.
            if (slots.size() < rounds.size() && target.hasRoom(day, longest) && !day.equals(free.getFirst())) {
                slots.addAll(0, Collections.nCopies(roundsOn(day, longest, leastPerDay), day));
            }
        }
        int minutes = free.stream().mapToInt(target.time()::on).sum() + target.minutesADay();
        if (slots.size() < rounds.size()
                || 3 * rounds.stream().mapToInt(Round::minutes).sum() > minutes) {
            leftOut.add(company);
            return;
        }
        for (int i = 0; i < rounds.size(); i++) {
            Round round = rounds.get(i);
            String title = "%s loop, round %d of %d: %s".formatted(company.name(), i + 1, rounds.size(), round.name());
            byDate.computeIfAbsent(slots.get(i), _ -> new ArrayList<>())
                    .add(StudySession.inLoop(round, title, company.slug()));
        }
    }

    /// A quarter of the day is for other things, unless the previous interview leaves too few days.
    private int roundsOn(LocalDate day, int roundMinutes, int least) {
        int minutes = target.time().on(day);
        return Math.clamp(Math.max(minutes * 3 / 4 / roundMinutes, least), 1, Math.max(1, minutes / roundMinutes));
    }

    /// Until the last interview.
    List<LocalDate> studyDays() {
        return studyDays;
    }

    List<StudySession> on(LocalDate date) {
        return byDate.getOrDefault(date, List.of());
    }

    /// The companies whose loop didn't fit.
    List<Company> leftOut() {
        return leftOut;
    }
}
