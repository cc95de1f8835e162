import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("zero times zero", "0", "0");
        suite.edge("zero times a long number", "0", "123456");
        suite.edge("no final carry", "2", "3");
        suite.edge("a final carry", "9", "9");
        suite.edge("trailing zeros", "2500", "400");
        suite.edge("zeros in the middle", "10001", "101");
        suite.edge("the product exceeds 64 bits", "4294967296", "4294967296");
        suite.edge("only nines", "9".repeat(400), "9".repeat(25));
        suite.edge("a long number times zero", "9".repeat(400), "0");
        suite.edge("the product just exceeds 31 bits", "46341", "46341");
        suite.edge("the product just exceeds 53 bits", "94906267", "94906267");
        suite.edge("19 digits that exceed 63 bits", "9999999999", "999999999");
        suite.edge("one digit times the most digits", "7", "142857".repeat(66) + "1429");
        suite.extreme("the largest numbers", "9".repeat(400), "9".repeat(400));
        suite.extreme("the largest powers of ten", "1" + "0".repeat(399), "1" + "0".repeat(399));
        suite.random(
                "short numbers",
                40,
                r -> input(number(r, r.between(1, 4)), number(r, r.between(1, 4))));
        suite.random(
                "long numbers",
                20,
                r -> input(number(r, r.between(1, 30)), number(r, r.between(1, 30))));
        suite.random("runs of zeros and nines", 30, r -> input(runs(r), runs(r)));
        suite.scale("equal lengths", doubling(25, 5), (r, n) -> input(number(r, n), number(r, n)));
        suite.extreme("200 nines times 200 nines", "9".repeat(200), "9".repeat(200));
        suite.extreme("200 digits times zero", "9".repeat(200), "0");
        suite.extreme("one digit times 200 digits", "7", "142857".repeat(33) + "15");
        suite.extreme(
                "powers of ten with 200 digits", "1" + "0".repeat(199), "1" + "0".repeat(199));
    }

    private static String number(Rand r, int digits) {
        return r.between(1, 9) + r.word(digits - 1, "0123456789");
    }

    private static String runs(Rand r) {
        var number = new StringBuilder(number(r, 1));
        for (int i = r.between(1, 4); i > 0; i--) {
            number.append(r.pick("0", "9").repeat(r.between(1, 18))).append(r.between(0, 9));
        }
        return number.toString();
    }

    static void valid(String num1, String num2) {
        for (String number : strings(num1, num2)) {
            require(
                    number.matches("0|[1-9][0-9]{0,399}"),
                    "a number has 1 to 400 digits, without leading zeros");
        }
    }

    static void known(String num1, String num2) {
        require(
                num1.length() <= 200 && num2.length() <= 200,
                "What if the numbers have 400 digits?");
    }
}
