import static onsite.tests.Values.*;

import java.util.Comparator;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("only address zero", "0.0.0.0", 1);
        suite.edge("a range from zero", "0.0.0.0", 1_000);
        suite.edge("only the last address", "255.255.255.255", 1);
        suite.edge("ends at the last address", "255.255.252.24", 1_000);
        suite.edge("crosses the sign bit", "127.255.255.253", 12);
        suite.edge("only the sign bit is set", "128.0.0.0", 9);
        suite.edge("a block larger than one byte", "9.8.6.0", 512);
        suite.edge("one address short of a block", "9.8.6.0", 511);
        suite.edge("a power of two that isn't aligned", "9.8.7.0", 512);
        suite.random("short ranges", 40, r -> input("1.2.3." + r.between(0, 32), r.between(1, 20)));
        suite.random(
                "any range",
                40,
                r ->
                        input(
                                r.between(0, 254)
                                        + "."
                                        + r.between(0, 255)
                                        + "."
                                        + r.between(0, 255)
                                        + "."
                                        + r.between(0, 255),
                                r.between(1, 1_000)));
        suite.random(
                "carries",
                20,
                r ->
                        input(
                                r.between(0, 254)
                                        + "."
                                        + r.pick(0, 255)
                                        + ".255."
                                        + r.between(200, 255),
                                r.between(50, 600)));
        suite.scale("an odd start", doubling(125, 4), (r, n) -> input("100.0.0.1", n));
        suite.scale("huge ranges", doubling(1_953_125, 10), (r, n) -> input("100.0.0.1", n));
    }

    /// The addresses from `start`, inclusive, to `end`, exclusive.
    private record Range(long start, long end) {}

    private static long parse(String ip) {
        String[] parts = ip.split("\\.", -1);
        require(parts.length == 4, "an address has four parts, unlike " + ip);
        long address = 0;
        for (String part : parts) {
            require(
                    part.matches("0|[1-9][0-9]{0,2}") && Integer.parseInt(part) <= 255,
                    ip + " isn't a valid address");
            address = address * 256 + Integer.parseInt(part);
        }
        return address;
    }

    /// Any address in a block can be its base.
    private static Range range(String block) {
        require(
                block != null && block.matches("[^/]+/([12]?[0-9]|3[0-2])"),
                block + " isn't a CIDR block");
        String[] parts = block.split("/");
        long size = 1L << (32 - Integer.parseInt(parts[1]));
        long start = parse(parts[0]) / size * size;
        return new Range(start, start + size);
    }

    static void valid(String ip, int n) {
        require(n >= 1 && n <= 1_000_000_000, "n is between 1 and a billion");
        require(parse(ip) + n <= 1L << 32, "the range doesn't go past 255.255.255.255");
    }

    static void known(String ip, int n) {
        require(n <= 1_000, "What if there are a billion addresses?");
    }

    static void check(String ip, int n, List<String> expected, List<String> actual) {
        long first = parse(ip);
        long covered = first;
        for (Range range :
                actual.stream()
                        .map(Tests::range)
                        .sorted(Comparator.comparingLong(Range::start))
                        .toList()) {
            require(
                    range.start() >= first && range.end() <= first + n,
                    "a block covers addresses outside the range");
            require(range.start() <= covered, "the blocks leave a gap");
            covered = Math.max(covered, range.end());
        }
        require(covered == first + n, "the blocks don't reach the end of the range");
        require(
                actual.size() == expected.size(),
                "the answer has " + actual.size() + " blocks instead of " + expected.size());
    }
}
