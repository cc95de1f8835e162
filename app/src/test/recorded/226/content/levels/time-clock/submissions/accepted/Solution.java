import java.util.*;
import java.util.stream.IntStream;

class TimeClock {
    private static final int STARTING_RATE = 10;
    private static final int WEEK = 168;

    private static final class Worker {
        /// The end of each finished shift, by its start.
        final TreeMap<Integer, Integer> shifts = new TreeMap<>();

        final TreeMap<Integer, Integer> rates = new TreeMap<>();
        Integer clockedIn;
        int weeklyHours = Integer.MAX_VALUE;

        /// The hours of finished shifts, in order.
        IntStream hours() {
            return shifts.keySet().stream()
                    .flatMapToInt(start -> IntStream.range(start, shifts.get(start)));
        }

        int hoursIn(int start, int end) {
            return (int) hours().filter(hour -> start <= hour && hour < end).count();
        }

        int rateAt(int hour) {
            Map.Entry<Integer, Integer> rate = rates.floorEntry(hour);
            return rate == null ? STARTING_RATE : rate.getValue();
        }
    }

    private final Map<String, Worker> workers = new TreeMap<>();

    public boolean clockIn(int time, String worker) {
        Worker person = named(worker);
        if (person.clockedIn != null) {
            return false;
        }
        person.clockedIn = time;
        return true;
    }

    public int clockOut(int time, String worker) {
        Worker person = named(worker);
        if (person.clockedIn == null) {
            return -1;
        }
        int start = person.clockedIn;
        person.clockedIn = null;
        person.shifts.put(start, time);
        return time - start;
    }

    public int hoursWorked(int time, String worker) {
        return (int) named(worker).hours().count();
    }

    public List<String> longestHours(int time, int start, int end, int limit) {
        var hours = new TreeMap<String, Integer>();
        workers.forEach((name, person) -> hours.put(name, person.hoursIn(start, end)));
        // The sort is stable, so ties stay in alphabetical order.
        return hours.keySet().stream()
                .filter(name -> hours.get(name) > 0)
                .sorted(Comparator.comparing(name -> -hours.get(name)))
                .limit(limit)
                .map(name -> name + ":" + hours.get(name))
                .toList();
    }

    public void setRate(int time, String worker, int rate, int start) {
        named(worker).rates.put(start, rate);
    }

    public int payFor(int time, String worker, int start, int end) {
        Worker person = named(worker);
        var hoursByWeek = new HashMap<Integer, Integer>();
        int pay = 0;
        for (int hour : person.hours().toArray()) {
            int soFar = hoursByWeek.merge(hour / WEEK, 1, Integer::sum);
            if (start <= hour && hour < end) {
                pay += soFar > person.weeklyHours ? 2 * person.rateAt(hour) : person.rateAt(hour);
            }
        }
        return pay;
    }

    public void setWeeklyHours(int time, String worker, int hours) {
        named(worker).weeklyHours = hours;
    }

    public boolean correctShift(int time, String worker, int oldStart, int start, int end) {
        Worker person = named(worker);
        Integer oldEnd = person.shifts.remove(oldStart);
        if (oldEnd == null) {
            return false;
        }
        boolean reachesOpenShift = person.clockedIn != null && end > person.clockedIn;
        if (reachesOpenShift || person.hoursIn(start, end) > 0) {
            person.shifts.put(oldStart, oldEnd);
            return false;
        }
        person.shifts.put(start, end);
        return true;
    }

    private Worker named(String worker) {
        return workers.computeIfAbsent(worker, name -> new Worker());
    }
}
