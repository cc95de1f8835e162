package onsite.career.application;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Assigns stable numbers to an application's dates, so that a calendar recognizes each event after an edit.
public final class CalendarEventIds {
    private static final int NONE = 0;

    /// Heuristics for matching two appointments of the same kind, strongest first.
    private static final List<BiPredicate<Appointment, Appointment>> SAME = List.of(
            Appointment::equals,
            (a, b) -> !a.words().isEmpty() && a.words().equals(b.words()),
            (a, b) -> a.date().equals(b.date()) && a.time().equals(b.time()),
            (a, b) -> a.date().equals(b.date()),
            (_, _) -> true);

    private CalendarEventIds() {}

    /// Numbers the dates 1, 2, 3 and so on, as versions that stored no numbers did in their exports.
    public static List<Integer> byPosition(Application application) {
        return IntStream.rangeClosed(1, application.dates().size()).boxed().toList();
    }

    /// Renumbers after an edit. An unchanged or rescheduled date keeps its number, and a new one gets the lowest
    /// unused number.
    ///
    /// @param numbers the numbers of the dates before the edit, in order
    public static List<Integer> after(List<Appointment> before, List<Integer> numbers, List<Appointment> after) {
        List<Integer> result = new ArrayList<>(Collections.nCopies(after.size(), NONE));
        for (var same : SAME) {
            for (int i = 0; i < after.size(); i++) {
                for (int old = 0; old < before.size() && result.get(i) == NONE; old++) {
                    if (before.get(old).kind() == after.get(i).kind()
                            && same.test(before.get(old), after.get(i))
                            && !result.contains(numbers.get(old))) {
                        result.set(i, numbers.get(old));
                    }
                }
            }
        }
        for (int free = 1; result.contains(NONE); free++) {
            if (!result.contains(free)) {
                result.set(result.indexOf(NONE), free);
            }
        }
        return List.copyOf(result);
    }
}
