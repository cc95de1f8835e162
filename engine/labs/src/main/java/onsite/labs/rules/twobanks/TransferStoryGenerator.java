package onsite.labs.rules.twobanks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [BankTransferRules]: a few transfers, and faults in the middle of one.
final class TransferStoryGenerator {
    static final List<String> BANKS = Story.names(3);

    /// How many milliseconds a transfer usually takes.
    private static final int BUSY = 50;

    private static final int BURST_MAX = 1_030;

    /// Banks can settle this many transfers in the time that they have after a fault.
    private static final int BACKLOG_MAX = 50;

    private final StoryRandom random;
    private final boolean crashes;
    private final Optional<String> gone;

    /// Whether the permanently crashed bank is only ever a coordinator, so that nobody may block on it.
    private final boolean onlyCoordinates;

    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<ClientRequest> transfers = new ArrayList<>();
    private int clients;

    TransferStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.crashes = stage >= 2;
        this.gone = stage == 3 && random.nextBoolean() ? Optional.of(random.pick(BANKS)) : Optional.empty();
        this.onlyCoordinates = gone.isPresent() && random.nextInt(4) > 0;
    }

    Story of(int size) {
        boolean takesAges = random.oneIn(40);
        int at = 10;
        for (int i = takesAges ? 0 : size / 5; i >= 0; i--) {
            at += random.pause();
            transfer(at, onlyCoordinates && random.nextInt(4) > 0 ? gone.orElseThrow() : random.pick(BANKS));
        }
        ClientRequest victim = random.pick(transfers);
        if (takesAges) {
            disturb(victim, random.veryLongFaultLength());
        } else {
            injectFaults(victim);
        }
        story.outlastingFaultsEnd().ifPresent(end -> look(end, Transfer.of(victim)));
        gone.ifPresent(bank -> {
            int later = random.oneIn(4) ? random.delay() : 0;
            story.add(random.crash(moment(victim) + later, Fault.FOREVER, bank));
        });
        story.sortRequests();
        story.replaceRequests(it -> it.by(++clients));
        return story.build(BANKS.size(), random.storySeed(), last(clients + 1));
    }

    /// Inserts `count` small transfers from one client, or makes a fault last for as many retries. The first messages
    /// may come again as late as possible, and banks may restart afterward.
    Optional<Story> burst(Story base, int at, int count) {
        List<Fault> active = base.faults().stream()
                .filter(it -> it.lasts(at) && it.until() != Fault.FOREVER)
                .toList();
        if (count > BURST_MAX
                || active.stream().anyMatch(it -> it.kind() == Kind.PAUSE || it.kind() == Kind.SLOW_DISK)) {
            return Optional.empty(); // see stall
        }
        List<String> two = random.shuffled(BANKS.stream()
                .filter(bank -> base.faults().stream()
                        .noneMatch(it -> it.until() == Fault.FOREVER && it.hits(Kind.CRASH, bank)))
                .toList());
        int client =
                base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0) + 1;
        boolean waits = !active.isEmpty() && (count > BACKLOG_MAX || random.nextBoolean());
        int gap = waits ? random.logUniform(100, 1_000) : random.logUniform(10, 2 * BUSY);
        String coordinator = random.pick(BANKS);
        for (int i = 0; i < count && !waits; i++) {
            var small = new Transfer(two.get(i % 2), two.get(1 - i % 2), random.nextInt(1, 10));
            story.add(small.request(at + i * gap, client, coordinator));
        }
        if (!waits && random.nextBoolean()) {
            for (String from : BANKS) {
                without(from).forEach(to -> story.fault(Kind.TWICE, at, at + 2 * BUSY, Fault.DELAY_MAX, from, to));
            }
        }
        int end = at + count * gap + BUSY;
        for (int i = crashes ? random.nextInt(3) : 0; i > 0; i--, end += BUSY) {
            story.crash(end, end + 10, random.pick(BANKS));
        }
        story.request(end, client, two.getFirst(), BalanceChecker.METHOD);
        Story longer = base.withBurst(at, end - at, story.requests());
        story.addAll(longer.faults());
        List<ClientRequest> last =
                base.last().isEmpty() ? ClientRequest.toEach(BANKS.size(), 1, BalanceChecker.METHOD) : base.last();
        return Optional.of(new Story(base.servers(), base.seed(), longer.requests(), story.faults(), last));
    }

    private void transfer(int at, String coordinator) {
        boolean repeats = !transfers.isEmpty() && random.oneIn(5);
        Transfer transfer = repeats ? Transfer.of(transfers.getLast()) : among(onlyCoordinates ? living() : BANKS);
        transfers.add(transfer.request(at, 1, coordinator));
        story.add(transfers.getLast());
        if (random.nextBoolean()) {
            look(at + random.logUniform(5, 600), transfer);
        }
    }

    /// Reads one bank's balance, and the other's right afterward.
    private void look(int at, Transfer transfer) {
        int first = random.nextInt(2);
        story.request(at, 1, transfer.banks().get(first), BalanceChecker.METHOD);
        story.request(at + 3, 1, transfer.banks().get(1 - first), BalanceChecker.METHOD);
    }

    private Transfer among(List<String> banks) {
        List<String> two = random.shuffled(banks);
        long amount = switch (random.nextInt(8)) {
            case 0 -> BalanceChecker.AT_FIRST;
            case 1 -> BalanceChecker.AT_FIRST + 1 + random.nextInt(30);
            case 2, 3, 4 -> random.nextInt(51, 100);
            default -> random.nextInt(1, 50);
        };
        return new Transfer(two.get(0), two.get(1), amount);
    }

    private void injectFaults(ClientRequest victim) {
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
            disturb(victim, random.faultLength());
        }
    }

    /// Transfers compete for locks and for money.
    private void crowd(ClientRequest victim) {
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            transfer(victim.at() + random.nextInt(3) * random.nextInt(6), random.pick(BANKS));
        }
    }

    /// Many small transfers overtake the messages of an earlier one from the same coordinator.
    private void series(ClientRequest victim) {
        Transfer first = Transfer.of(victim);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        Kind kind = random.oneIn(3) ? Kind.LOST : random.lateOrTwice();
        int until = at + random.logUniform(10, 300);
        int delay = kind == Kind.LOST ? 0 : random.longDelay();
        without(victim.server()).forEach(bank -> story.fault(kind, at, until, delay, victim.server(), bank));
        int gap = random.nextInt(BUSY, 3 * BUSY);
        for (int i = random.nextInt(3, 12); i > 0; i--) {
            var small = new Transfer(/* source= */ first.target(), /* target= */ first.source(), i);
            story.add(small.request(victim.at() + i * gap, 1, victim.server()));
        }
    }

    private void flaky(ClientRequest victim) {
        for (String from : BANKS) {
            without(from).forEach(to -> story.flaky(random, moment(victim), from, to));
        }
        transfer(victim.at() + random.delay(), random.pick(BANKS));
        look(victim.at() + random.nextInt(4_000), Transfer.of(victim));
    }

    /// Delays messages to or from a server until its next transfer, maybe after a restart, with no newer ones
    /// arriving first.
    private void underWay(ClientRequest victim) {
        String server = random.nextInt(3) > 0 ? victim.server() : random.pick(BANKS);
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int until = moment(victim) + BUSY;
        int delay = random.longDelay();
        int back = until + random.logUniform(1, delay - 2 * BUSY);
        boolean incoming = random.nextBoolean();
        for (String other : random.nextBoolean() ? without(server) : List.of(random.pick(without(server)))) {
            String[] link = incoming ? new String[] {other, server} : new String[] {server, other};
            story.fault(random.lateOrTwice(), at, until, delay, link);
            if (random.nextBoolean()) {
                story.lose(until, until + delay, link);
            }
        }
        if (crashes && random.nextInt(4) > 0) {
            story.add(random.crash(Math.min(until, moment(victim.at(at))), back, server));
        }
        transfer(random.nextBoolean() ? back + 1 : at + delay - random.nextInt(BUSY), victim.server());
    }

    private void disturb(ClientRequest victim, int length) {
        Transfer transfer = Transfer.of(victim);
        String bank = random.pick(transfer.banks());
        String other =
                random.nextBoolean() && !bank.equals(victim.server()) ? victim.server() : random.pick(without(bank));
        String[] link = random.nextInt(3) > 0 ? new String[] {other, bank} : new String[] {bank, other};
        int at = moment(victim);
        int until = at + length;
        switch (random.nextInt(crashes ? 9 : 4)) {
            case 0 -> lasting(Fault.of(Kind.LOST, at, until, 0, link), victim);
            case 1 -> lasting(Fault.of(Kind.CUT, at, until, 0, link[0]), victim);
            case 2 -> delayed(Kind.LATE, victim, link);
            case 3 -> delayed(Kind.TWICE, victim, link);
            case 4, 5 -> lasting(random.crash(at, until, victim.server()), victim);
            case 6 -> lasting(random.crash(at, until, bank), victim);
            case 7 -> lasting(stall(at, link[0]), victim);
            default -> {
                int failure = at + (random.nextBoolean() ? 0 : random.delay());
                BANKS.forEach(it -> story.add(random.crash(failure, failure + random.logUniform(1, 600), it)));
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
    private void lasting(Fault fault, ClientRequest victim) {
        story.add(fault);
        look(Math.max(fault.at(), fault.until() - 10), Transfer.of(victim));
        if (random.oneIn(3)) {
            transfer(fault.until() + random.nextInt(BUSY), victim.server());
        }
        if (fault.kind() == Kind.CRASH && random.oneIn(4)) {
            int again = random.moment(fault.until() - 1, BUSY) + 1;
            story.add(random.crash(again, again + random.logUniform(1, 600), fault.server()));
        }
    }

    /// Delays a message, so that it may arrive during the receiver's next transfer, or after a restart.
    private void delayed(Kind kind, ClientRequest victim, String[] link) {
        int at = random.nextBoolean() ? victim.at() : moment(victim);
        int delay = random.delay();
        story.fault(kind, at, at + random.logUniform(5, Fault.DELAY_MAX), delay, link);
        if (random.nextBoolean()) {
            transfer(Math.max(victim.at(), at + delay + random.nextInt(-30, 20)), victim.server());
        } else {
            look(at + delay + random.nextInt(BUSY), Transfer.of(victim));
        }
        if (crashes && delay > 2 * BUSY && random.nextBoolean()) {
            story.crash(at + delay - BUSY, at + delay - BUSY / 2, link[1]);
        }
    }

    /// Delivers the first message long after the transfer is over, when its receiver may have forgotten it.
    private void echo(ClientRequest victim) {
        Transfer transfer = Transfer.of(victim);
        var banks = new ArrayList<>(transfer.banks());
        banks.remove(victim.server());
        String bank = random.pick(banks);
        String sender = random.nextInt(4) > 0 ? victim.server() : random.pick(without(bank));
        Kind kind = random.oneIn(3) ? Kind.LATE : Kind.TWICE;
        int delay = random.nextInt(300, Fault.DELAY_MAX);
        int arrival = victim.at() + delay;
        story.fault(kind, victim.at(), arrival, delay, sender, bank);
        if (crashes && random.nextInt(4) > 0) {
            story.crash(arrival - BUSY, arrival - BUSY / 2, bank);
        }
        if (kind == Kind.TWICE && random.nextBoolean()) {
            // A competing transfer gets the lock first, so that the bank votes no and could vote yes later.
            var rival = new Transfer(transfer.source(), transfer.target(), random.nextInt(1, 10));
            story.add(rival.request(Math.max(1, victim.at() - 3), 1, victim.server()));
        }
    }

    /// Returns the final requests, which check that every bank is unlocked, has all its money, and can make
    /// progress.
    private List<ClientRequest> last(int client) {
        int gap = BankTransferRules.APART + 300;
        var last = new ArrayList<ClientRequest>();
        living().forEach(bank -> last.add(ClientRequest.of(0, client, bank, BalanceChecker.METHOD)));
        last.add(among(living()).request(0, client, random.pick(living())));
        last.add(among(living()).request(gap, client, random.pick(living())));
        living().forEach(bank -> last.add(ClientRequest.of(2 * gap, client, bank, BalanceChecker.METHOD)));
        return last;
    }

    private int moment(ClientRequest request) {
        return random.moment(request.at(), BUSY);
    }

    private List<String> living() {
        return without(gone.orElse(""));
    }

    private static List<String> without(String bank) {
        return BANKS.stream().filter(it -> !it.equals(bank)).toList();
    }
}
