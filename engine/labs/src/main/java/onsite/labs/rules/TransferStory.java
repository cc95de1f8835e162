package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Request;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [TwoBanksRules]: a few transfers, and faults in the middle of one.
final class TransferStory {
    static final List<String> BANKS = Story.names(3);

    /// How many milliseconds a transfer usually takes.
    private static final int BUSY = 50;

    private final Random random;
    private final boolean crashes;
    private final Optional<String> gone;

    /// Whether the permanently crashed bank is only ever a coordinator, so that nobody may block on it.
    private final boolean onlyCoordinates;

    private final List<Request> requests = new ArrayList<>();
    private final List<Request> transfers = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    TransferStory(Random random, int stage) {
        this.random = random;
        this.crashes = stage >= 2;
        this.gone = stage == 3 && random.nextBoolean() ? Optional.of(any(BANKS)) : Optional.empty();
        this.onlyCoordinates = gone.isPresent() && random.nextInt(4) > 0;
    }

    Story of(int size) {
        boolean takesAges = random.nextInt(40) == 0;
        int at = 10;
        for (int i = takesAges ? 0 : size / 5; i >= 0; i--) {
            at += Requests.pause(random);
            transfer(at, onlyCoordinates && random.nextInt(4) > 0 ? gone.orElseThrow() : any(BANKS));
        }
        Request victim = any(transfers);
        if (takesAges) {
            disturb(victim, Mishaps.ages(random));
        } else {
            trouble(victim);
        }
        Mishaps.outlasting(faults, requests).ifPresent(end -> look(end, Transfer.of(victim)));
        gone.ifPresent(bank -> {
            int later = random.nextInt(4) == 0 ? Mishaps.delay(random) : 0;
            faults.add(Mishaps.crash(random, moment(victim) + later, Fault.FOREVER, bank));
        });
        requests.sort(Comparator.comparingInt(Request::at));
        List<Request> numbered = IntStream.range(0, requests.size())
                .mapToObj(i -> requests.get(i).by(i + 1))
                .toList();
        return new Story(BANKS.size(), Requests.seed(random), numbered, faults, last(requests.size() + 1));
    }

    private void transfer(int at, String coordinator) {
        boolean repeats = !transfers.isEmpty() && random.nextInt(5) == 0;
        Transfer transfer = repeats ? Transfer.of(transfers.getLast()) : among(onlyCoordinates ? living() : BANKS);
        transfers.add(transfer.request(at, 1, coordinator));
        requests.add(transfers.getLast());
        if (random.nextBoolean()) {
            look(at + Requests.between(random, 5, 600), transfer);
        }
    }

    /// Reads one bank's balance, and the other's right afterward.
    private void look(int at, Transfer transfer) {
        int first = random.nextInt(2);
        requests.add(Request.of(at, 1, transfer.banks().get(first), Balances.METHOD));
        requests.add(Request.of(at + 3, 1, transfer.banks().get(1 - first), Balances.METHOD));
    }

    private Transfer among(List<String> banks) {
        var two = new ArrayList<>(banks);
        Collections.shuffle(two, random);
        long amount = switch (random.nextInt(8)) {
            case 0 -> Balances.AT_FIRST;
            case 1 -> Balances.AT_FIRST + 1 + random.nextInt(30);
            case 2, 3, 4 -> random.nextInt(51, 100);
            default -> random.nextInt(1, 50);
        };
        return new Transfer(two.get(0), two.get(1), amount);
    }

    private void trouble(Request victim) {
        int plot = random.nextInt(12);
        switch (plot) {
            case 0, 1 -> echo(victim);
            case 2 -> series(victim);
            case 3 -> flaky(victim);
            case 4, 5 -> underWay(victim);
            case 6 -> crowd(victim);
            default -> {}
        }
        for (int i = plot < 6 ? 0 : random.nextInt(gone.isPresent() ? 3 : 4); i > 0; i--) {
            disturb(victim, Mishaps.length(random));
        }
    }

    /// Transfers compete for locks and for money.
    private void crowd(Request victim) {
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            transfer(victim.at() + random.nextInt(3) * random.nextInt(6), any(BANKS));
        }
    }

    /// Many small transfers overtake the messages of an earlier one from the same coordinator.
    private void series(Request victim) {
        Transfer first = Transfer.of(victim);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        Kind kind = random.nextInt(3) == 0 ? Kind.LOST : Mishaps.lateOrTwice(random);
        int until = at + Requests.between(random, 10, 300);
        int delay = kind == Kind.LOST ? 0 : Mishaps.longDelay(random);
        without(victim.server()).forEach(bank -> faults.add(Fault.of(kind, at, until, delay, victim.server(), bank)));
        int gap = random.nextInt(BUSY, 3 * BUSY);
        for (int i = random.nextInt(3, 12); i > 0; i--) {
            var small = new Transfer(/* source= */ first.target(), /* target= */ first.source(), i);
            requests.add(small.request(victim.at() + i * gap, 1, victim.server()));
        }
    }

    private void flaky(Request victim) {
        for (String from : BANKS) {
            without(from).forEach(to -> faults.addAll(Mishaps.flaky(random, moment(victim), from, to)));
        }
        transfer(victim.at() + Mishaps.delay(random), any(BANKS));
        look(victim.at() + random.nextInt(4_000), Transfer.of(victim));
    }

    /// Delays messages to or from a server until its next transfer, maybe after a restart, with no newer ones arriving
    /// first.
    private void underWay(Request victim) {
        String server = random.nextInt(3) > 0 ? victim.server() : any(BANKS);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int until = moment(victim) + BUSY;
        int delay = Mishaps.longDelay(random);
        int back = until + Requests.between(random, 1, delay - 2 * BUSY);
        boolean incoming = random.nextBoolean();
        for (String other : random.nextBoolean() ? without(server) : List.of(any(without(server)))) {
            String[] link = incoming ? new String[] {other, server} : new String[] {server, other};
            faults.add(Fault.of(Mishaps.lateOrTwice(random), at, until, delay, link));
            if (random.nextBoolean()) {
                faults.add(Fault.of(Kind.LOST, until, until + delay, 0, link));
            }
        }
        if (crashes && random.nextInt(4) > 0) {
            faults.add(Mishaps.crash(random, Math.min(until, moment(victim.at(at))), back, server));
        }
        transfer(random.nextBoolean() ? back + 1 : at + delay - random.nextInt(BUSY), victim.server());
    }

    private void disturb(Request victim, int length) {
        Transfer transfer = Transfer.of(victim);
        String bank = any(transfer.banks());
        String other = random.nextBoolean() && !bank.equals(victim.server()) ? victim.server() : any(without(bank));
        String[] link = random.nextInt(3) > 0 ? new String[] {other, bank} : new String[] {bank, other};
        int at = moment(victim);
        int until = at + length;
        switch (random.nextInt(crashes ? 9 : 4)) {
            case 0 -> lasting(Fault.of(Kind.LOST, at, until, 0, link), victim);
            case 1 -> lasting(Fault.of(Kind.CUT, at, until, 0, link[0]), victim);
            case 2 -> delayed(Kind.LATE, victim, link);
            case 3 -> delayed(Kind.TWICE, victim, link);
            case 4, 5 -> lasting(Mishaps.crash(random, at, until, victim.server()), victim);
            case 6 -> lasting(Mishaps.crash(random, at, until, bank), victim);
            case 7 -> lasting(stall(at, link[0]), victim);
            default -> {
                int failure = at + (random.nextBoolean() ? 0 : Mishaps.delay(random));
                BANKS.forEach(it ->
                        faults.add(Mishaps.crash(random, failure, failure + Requests.between(random, 1, 600), it)));
            }
        }
    }

    /// Returns a pause or a slow disk. It's short, or the backlog of calls would use up the recovery time.
    private Fault stall(int at, String server) {
        int until = at + random.nextInt(300, 3_000);
        return random.nextBoolean()
                ? Fault.of(Kind.PAUSE, at, until, 0, server)
                : Fault.of(Kind.SLOW_DISK, at, until, random.nextInt(100, 300), server);
    }

    /// All faults end after the last request, so a long one needs a request at its end.
    private void lasting(Fault fault, Request victim) {
        faults.add(fault);
        look(Math.max(fault.at(), fault.until() - 10), Transfer.of(victim));
        if (random.nextInt(3) == 0) {
            transfer(fault.until() + random.nextInt(BUSY), victim.server());
        }
        if (fault.kind() == Kind.CRASH && random.nextInt(4) == 0) {
            int again = Mishaps.moment(random, fault.until() - 1, BUSY) + 1;
            faults.add(Mishaps.crash(random, again, again + Requests.between(random, 1, 600), fault.server()));
        }
    }

    /// Delays a message, so that it may arrive during the receiver's next transfer, or after a restart.
    private void delayed(Kind kind, Request victim, String[] link) {
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int delay = Mishaps.delay(random);
        faults.add(Fault.of(kind, at, at + Requests.between(random, 5, Mishaps.LATE_MAX), delay, link));
        if (random.nextBoolean()) {
            transfer(Math.max(victim.at(), at + delay + random.nextInt(-30, 20)), victim.server());
        } else {
            look(at + delay + random.nextInt(BUSY), Transfer.of(victim));
        }
        if (crashes && delay > 2 * BUSY && random.nextBoolean()) {
            faults.add(Fault.crash(at + delay - BUSY, at + delay - BUSY / 2, link[1]));
        }
    }

    /// Delivers the first message long after the transfer is over, when its receiver may have forgotten it.
    private void echo(Request victim) {
        Transfer transfer = Transfer.of(victim);
        var banks = new ArrayList<>(transfer.banks());
        banks.remove(victim.server());
        String bank = any(banks);
        String sender = random.nextInt(4) > 0 ? victim.server() : any(without(bank));
        Kind kind = random.nextInt(3) == 0 ? Kind.LATE : Kind.TWICE;
        int delay = random.nextInt(300, Mishaps.LATE_MAX);
        int arrival = victim.at() + delay;
        faults.add(Fault.of(kind, victim.at(), arrival, delay, sender, bank));
        if (crashes && random.nextInt(4) > 0) {
            faults.add(Fault.crash(arrival - BUSY, arrival - BUSY / 2, bank));
        }
        if (kind == Kind.TWICE && random.nextBoolean()) {
            // A competing transfer gets the lock first, so that the bank votes no and could vote yes later.
            var rival = new Transfer(transfer.source(), transfer.target(), random.nextInt(1, 10));
            requests.add(rival.request(Math.max(1, victim.at() - 3), 1, victim.server()));
        }
    }

    /// Returns the final requests, which check that every bank is unlocked, has all its money, and can make progress.
    private List<Request> last(int client) {
        int gap = TwoBanksRules.APART + 300;
        var last = new ArrayList<Request>();
        living().forEach(bank -> last.add(Request.of(0, client, bank, Balances.METHOD)));
        last.add(among(living()).request(0, client, any(living())));
        last.add(among(living()).request(gap, client, any(living())));
        living().forEach(bank -> last.add(Request.of(2 * gap, client, bank, Balances.METHOD)));
        return last;
    }

    private int moment(Request request) {
        return Mishaps.moment(random, request.at(), BUSY);
    }

    private List<String> living() {
        return without(gone.orElse(""));
    }

    private static List<String> without(String bank) {
        return BANKS.stream().filter(it -> !it.equals(bank)).toList();
    }

    private <T> T any(List<T> all) {
        return Mishaps.any(random, all);
    }
}
