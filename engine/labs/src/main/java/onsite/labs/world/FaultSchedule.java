package onsite.labs.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The faults of one run, and the time at which they all heal.
final class FaultSchedule {
    private static final int UNKNOWN = -1;

    private final List<Fault> all = new ArrayList<>();
    private final List<Fault> view = Collections.unmodifiableList(all);
    private int calmSince = Fault.FOREVER;

    /// Every call asks about the present several times, and a long story has hundreds of faults.
    private List<Fault> present = List.of();

    private int presentAt = UNKNOWN;

    void add(Fault fault) {
        all.add(fault);
        presentAt = UNKNOWN;
    }

    /// Ends a fault early, or removes it if it wouldn't have begun by then.
    void shorten(Fault fault, int until) {
        presentAt = UNKNOWN;
        int place = all.indexOf(fault);
        if (place >= 0 && until <= fault.at()) {
            all.remove(place);
        } else if (place >= 0 && until < fault.until()) {
            all.set(place, fault.during(fault.at(), until));
        }
    }

    List<Fault> all() {
        return view;
    }

    /// The faults that begin at this time or last through it, in order, whether or not they have healed.
    List<Fault> at(int now) {
        if (presentAt != now) {
            present = new ArrayList<>();
            for (Fault fault : all) {
                if (fault.at() == now || fault.lasts(now)) {
                    present.add(fault);
                }
            }
            presentAt = now;
        }
        return present;
    }

    int calmSince() {
        return calmSince;
    }

    void calmDown(int now) {
        calmSince = now;
    }

    boolean isActive(Fault fault, int now) {
        return fault.lasts(now) && (now < calmSince || fault.until() == Fault.FOREVER);
    }

    /// Returns the time by which every fault has begun, and every temporary crash or pause has ended.
    int quiet() {
        int quiet = 0;
        for (Fault fault : all) {
            boolean stops = fault.kind() == Fault.Kind.CRASH || fault.kind() == Fault.Kind.PAUSE;
            quiet = Math.max(quiet, stops && fault.until() != Fault.FOREVER ? fault.until() : fault.at() + 1);
        }
        return quiet;
    }

    /// Sums the amounts of the server's active faults of this kind.
    int amount(Fault.Kind kind, String server, int now) {
        int amount = 0;
        for (Fault fault : at(now)) {
            amount += fault.hits(kind, server) && isActive(fault, now) ? fault.amount() : 0;
        }
        return amount;
    }

    Optional<Fault> firstActive(int now, Predicate<Fault> wanted) {
        for (Fault fault : at(now)) {
            if (wanted.test(fault) && isActive(fault, now)) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }

    boolean isLuckShared(int now) {
        return firstActive(now, it -> it.kind() == Fault.Kind.SAME_LUCK).isPresent();
    }
}
