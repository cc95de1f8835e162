import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// A grid of three by three cells, often around row 10, so that formulas use each other.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "setNumber setNumber setNumber readCell readCell clearCell",
        "sumRange sumRange largestIn largestIn",
        "setFormula setFormula setFormula setFormula setFormula textOf",
        "insertRow insertRow undo undo undo textOf textOf",
    };

    @Override
    public void define(Suite suite) {
        level1(suite);
        level2(suite);
        level3(suite);
        level4(suite);
        suite.fuzz(1_000);
    }

    private static void level1(Suite suite) {
        suite.edge(
                "zero isn't empty",
                calls("setNumber A1 0; clearCell A1; clearCell A1; readCell A1"));
        suite.edge("the far corner", calls("setNumber Z99 -1000; setNumber Z9 1000; readCell Z99"));
        suite.edge(
                "a number is replaced",
                calls(
                        "setNumber A1 5; setNumber A1 -3; readCell A1; setNumber A1 0; readCell A1; "
                                + "clearCell A1; setNumber A1 2; readCell A1"));
        suite.edge("reading doesn't fill a cell", calls("readCell A1; clearCell A1; clearCell A1"));
        suite.edge(
                "cells that look alike",
                calls(
                        "setNumber A2 1; setNumber B1 2; setNumber A11 3; setNumber A1 4; "
                                + "setNumber K1 5; setNumber A27 6; clearCell A1; readCell A2; readCell B1; "
                                + "readCell A11; readCell K1; readCell A27"));
        suite.random("random numbers", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "rows 9 and 10",
                calls(
                        "setNumber A10 1; setNumber C9 1; setNumber B9 1; sumRange A9:B10; "
                                + "largestIn A1:Z99"));
        suite.edge(
                "nothing is positive",
                calls(
                        "setNumber B2 -2; largestIn A1:C3; setNumber C3 0; largestIn A1:C3; "
                                + "largestIn A1:A1"));
        suite.edge(
                "the four sides of a range",
                calls(
                        "setNumber B2 1; setNumber C2 2; setNumber B3 4; setNumber C3 8; "
                                + "setNumber A3 16; setNumber D2 32; setNumber C1 64; setNumber B4 128; "
                                + "sumRange B2:C3; largestIn B2:C3; sumRange C3:C3"));
        suite.edge(
                "the whole sheet",
                calls(
                        "setNumber Z99 1000; setNumber A99 999; setNumber Z1 -1000; setNumber M50 7; "
                                + "sumRange A1:Z99; largestIn A1:Z99; sumRange Y2:Z99; sumRange A6:Z10"));
        suite.edge(
                "the smallest number",
                calls(
                        "setNumber Z99 -1000; largestIn Y98:Z99; setNumber Y99 -1000; largestIn Y98:Z99"));
        suite.edge(
                "a tie between rows and columns",
                calls(
                        "setNumber A10 5; setNumber Z2 5; setNumber A3 5; largestIn A1:Z99; "
                                + "setNumber Y2 5; setNumber Z2 5; largestIn A1:Z99"));
        suite.edge(
                "the largest number goes away",
                calls(
                        "setNumber A1 9; setNumber A2 10; setNumber A3 -1; largestIn A1:A4; "
                                + "setNumber A2 -2; sumRange A1:A4; clearCell A1; largestIn A1:A4; "
                                + "sumRange A1:A4; clearCell A4"));
        suite.edge(
                "a full column",
                calls(
                        repeat(97, i -> "setNumber C%s 1000".formatted(i))
                                + "sumRange A1:Z99; largestIn C10:C99"));
        suite.random("random ranges", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "a cell uses itself",
                calls("setNumber B2 4; setFormula B2 =B2-B2; setFormula B2 =A1:C3; textOf B2"));
        suite.edge(
                "a cycle through an empty cell",
                calls(
                        "setFormula A1 =B1:B3; setFormula C1 =A1; setFormula B2 =C1; "
                                + "clearCell A1; setFormula B2 =C1"));
        suite.edge(
                "a diamond isn't a cycle",
                calls(
                        "setFormula B1 =A1; setFormula B2 =A1; setFormula C1 =B1+B2+B1; "
                                + "setFormula A1 =2; readCell C1"));
        suite.edge(
                "a number replaces a formula",
                calls(
                        "setFormula A1 =B1; setNumber A1 -3; setFormula B1 =0-A1; readCell B1; "
                                + "textOf A1"));
        suite.edge(
                "a change reaches other formulas",
                calls(
                        "setFormula B1 =A1; setFormula C1 =B1:B2; readCell C1; setNumber A1 2; "
                                + "readCell C1; clearCell A1; readCell C1"));
        suite.edge(
                "a range starts at a filled cell",
                calls("setNumber A1 1; setFormula B1 =A1:A2; setNumber A2 2; largestIn A1:B2"));
        suite.edge(
                "a formula keeps its text",
                calls("setFormula A1 =0+B1:B1-1000+B1; textOf A1; largestIn A1:B1"));
        suite.edge(
                "six digits",
                calls(
                        "setFormula A1 =1000+1000+1000+1000+1000; setFormula A2 =A1+A1+A1+A1+A1; "
                                + "setFormula A3 =A2+A2+A2+A2+A2; setFormula A4 =A3+A3+A3+A3+A3; "
                                + "setFormula B1 =A4+A4; setFormula B2 =0-A4-A4; setFormula B3 =A4+A4-A4; "
                                + "setFormula B4 =B1-1; readCell B1; readCell B2; readCell B3; "
                                + "readCell B4; sumRange A1:B4"));
        suite.edge(
                "each sign belongs to one term",
                calls(
                        "setNumber A1 1; setNumber A2 -20; setFormula B1 =100-A1:A2+300-A2-7; "
                                + "readCell B1; setFormula B1 =A1:A2+A1:A2+A1; readCell B1"));
        suite.edge(
                "the far corner in a formula",
                calls(
                        "setNumber Z99 7; setNumber Z9 20; setNumber Y10 300; "
                                + "setFormula A1 =Z99+B2:Z99-Z9; readCell A1; setFormula Z98 =A1"));
        suite.edge(
                "a formula of zero isn't empty",
                calls(
                        "setNumber A1 -1; setFormula A2 =B1; largestIn A1:B2; clearCell B1; textOf B1; "
                                + "clearCell A2; textOf A2; largestIn A1:B2"));
        suite.edge(
                "numbers as text",
                calls(
                        "setNumber A1 0; textOf A1; setNumber A1 -1000; textOf A1; "
                                + "setFormula A1 =1000; textOf A1; setNumber A1 1000; textOf A1"));
        suite.edge(
                "a refused formula keeps the old one",
                calls(
                        "setFormula A1 =C1+1; setFormula B1 =A1; setFormula A1 =D1+B1; textOf A1; "
                                + "setNumber C1 5; readCell B1; setFormula C1 =B1; setFormula D1 =B1; "
                                + "readCell D1"));
        suite.edge(
                "a refused formula keeps a cell empty",
                calls(
                        "setFormula A1 =A1; largestIn A1:A1; clearCell A1; setNumber A1 0; "
                                + "setFormula A1 =A1; textOf A1"));
        suite.edge(
                "a replaced formula uses other cells",
                calls(
                        "setFormula A1 =B1:B2; setFormula A1 =C1; setFormula B2 =A1; setNumber C1 3; "
                                + "readCell B2; setFormula C1 =B2"));
        suite.edge(
                "a cell is still used after it's cleared",
                calls(
                        "setNumber A1 1; setFormula B1 =A1+A1; clearCell A1; readCell B1; "
                                + "setFormula A1 =B1; setFormula A1 =4; readCell B1"));
        suite.edge(
                "a cycle through the last term",
                calls(
                        "setFormula A1 =1+2+3+4-B2:D4; setFormula C3 =A1; setFormula D4 =A1-A1; "
                                + "setFormula D2 =1+2+3+4-A1:A2; setFormula E3 =A1; setFormula C5 =A1"));
        suite.edge(
                "rows that only look like a cycle",
                calls(
                        "setFormula A1 =A10+A11:A19; setFormula A2 =A1; setFormula A12 =A2; "
                                + "setFormula B1 =C9:C10; setFormula C10 =B1; setFormula C90 =B1"));
        suite.edge(
                "a change reaches both sides of a diamond",
                calls(
                        "setFormula D1 =A1+C1; setFormula C1 =B1; setFormula B1 =A1; readCell D1; "
                                + "setNumber A1 2; sumRange A1:D1; largestIn A1:D1; setFormula A1 =0-3; "
                                + "largestIn B1:D1; readCell D1"));
        suite.edge(
                "exactly at the cap",
                calls(
                        "setNumber A1 1000; setFormula A2 =A1+A1+A1+A1+A1; setFormula A3 =A2+A2+A2+A2; "
                                + "setFormula A4 =A3+A3+A3+A3+A3; setFormula A5 =A4+A4+A4+A4+A4; "
                                + "setFormula B1 =A5+A5-2; setFormula B2 =A5+A5-1; setFormula B3 =A5+A5; "
                                + "largestIn B1:B3; readCell B3; setFormula C1 =B1:B3-B2-B3; readCell C1; "
                                + "setNumber A1 -1000; readCell B3; sumRange B1:B3; readCell C1; textOf B3; "
                                + "largestIn B3:B3; largestIn B1:C3"));
        suite.edge(
                "a long chain of formulas",
                calls(
                        repeat(52, i -> "setFormula A%s =A%s+1".formatted(i, i + 1))
                                + "readCell A1; setFormula A53 =A1; setFormula A53 =100; readCell A1"));
        suite.random("random formulas", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "above, inside and below a range",
                calls(
                        "setFormula B1 =A2:A3; insertRow 4; textOf B1; insertRow 3; textOf B1; "
                                + "insertRow 2; textOf B1"));
        suite.edge(
                "names that start alike",
                calls("setFormula B1 =A1+A2+A12+A9+2; insertRow 2; textOf B1"));
        suite.edge(
                "past row 99",
                calls(
                        "setNumber A99 5; setFormula B1 =A98:A99; insertRow 99; setNumber A99 1; "
                                + "readCell B1; textOf B1; sumRange A1:A99"));
        suite.edge(
                "a cycle through a new row",
                calls("setFormula B1 =A1:A2; insertRow 2; setFormula A2 =B1"));
        suite.edge(
                "undo restores formulas",
                calls(
                        "setNumber A2 5; setFormula B1 =A2; insertRow 1; clearCell B2; undo; "
                                + "undo; textOf B1; setNumber A2 6; readCell B1"));
        suite.edge(
                "refused calls aren't changes",
                calls(
                        "setNumber A1 1; setFormula A1 =A1; clearCell B1; undo; readCell A1; "
                                + "undo"));
        suite.edge(
                "changes that change nothing",
                calls(
                        "insertRow 1; setNumber A1 1; setNumber A1 1; undo; readCell A1; undo; "
                                + "undo; undo"));
        suite.edge(
                "the same formula twice",
                calls("setFormula A1 =1; setFormula A1 =1; undo; textOf A1; undo; textOf A1"));
        suite.edge(
                "references keep moving past row 99",
                calls(
                        "setNumber A99 5; setFormula B1 =A99+A98:A99; insertRow 50; insertRow 50; "
                                + "insertRow 99; textOf B1; readCell B1; undo; undo; textOf B1"));
        suite.edge(
                "cells move without overwriting each other",
                calls(
                        "setNumber A1 1; setNumber A2 2; setNumber A3 4; setNumber Z9 8; "
                                + "setNumber Z10 16; insertRow 2; textOf A1; textOf A2; clearCell A2; "
                                + "readCell A3; readCell A4; readCell Z10; readCell Z11; largestIn A1:Z99"));
        suite.edge(
                "only cell names move",
                calls(
                        "setNumber Z5 7; setFormula A9 =5+Z5:Z5-1000+Z4:Z5+Z6; insertRow 5; "
                                + "textOf A10; readCell A10; textOf Z6; textOf A9"));
        suite.edge(
                "references to empty cells move",
                calls(
                        "setFormula A1 =B5; insertRow 3; setNumber B5 1; setNumber B6 2; readCell A1; "
                                + "setFormula B5 =A1; setFormula B6 =A1"));
        suite.edge(
                "a cell returns from past row 99",
                calls(
                        "setNumber Z99 5; insertRow 1; insertRow 99; readCell Z99; largestIn A1:Z99; "
                                + "undo; undo; readCell Z99"));
        suite.edge(
                "a formula works past row 99",
                calls(
                        "setFormula A99 =B1+1; setFormula C1 =A99; insertRow 2; setNumber B1 4; "
                                + "readCell C1; insertRow 1; setNumber B2 7; readCell C2; textOf C2"));
        suite.edge(
                "a cycle past row 99",
                calls(
                        "setFormula A99 =B1; setFormula C1 =A98:A99; insertRow 99; insertRow 99; "
                                + "setFormula B1 =C1; setFormula A99 =C1; textOf C1"));
        suite.edge(
                "a whole range past row 99",
                calls(
                        "setNumber A98 1; setNumber B99 2; setFormula C1 =A98:B99; "
                                + repeat(94, i -> "insertRow %s".formatted(1 + i))
                                + "textOf C1; readCell C1"));
        suite.edge(
                "undo restores what was replaced",
                calls(
                        "setNumber A1 0; setFormula A1 =B1+2; setNumber A1 5; clearCell A1; undo; "
                                + "textOf A1; undo; readCell A1; undo; textOf A1; undo; clearCell A1"));
        suite.edge(
                "clearing a zero is a change",
                calls("setNumber A1 0; clearCell A1; clearCell A1; undo; textOf A1"));
        suite.edge(
                "undo restores what a formula uses",
                calls(
                        "setFormula A1 =B1; setFormula A1 =C1; undo; setFormula B1 =A1; "
                                + "setFormula C1 =A1; undo; undo; setFormula B1 =A1"));
        suite.edge(
                "undo updates other formulas",
                calls(
                        "setFormula B1 =A1:A2; setNumber A1 1; insertRow 2; setNumber A2 2; "
                                + "readCell B1; undo; readCell B1; undo; textOf B1; undo; readCell B1"));
        suite.edge(
                "a new change after an undo",
                calls(
                        "undo; setNumber A1 1; setNumber A1 2; undo; setNumber A1 3; undo; "
                                + "readCell A1; undo; readCell A1; undo"));
        suite.edge(
                "an insertion that moves nothing",
                calls("setNumber A1 1; insertRow 99; undo; readCell A1"));
        suite.edge(
                "a refused cycle keeps the history",
                calls(
                        "setFormula A1 =B1; setNumber B1 3; setFormula B1 =A1; readCell A1; undo; "
                                + "textOf B1; undo; undo"));
        suite.edge(
                "a long history",
                calls(
                        repeat(49, i -> "setNumber A1 %s".formatted(i))
                                + repeat(49, i -> "undo")
                                + "textOf A1; undo"));
        suite.random("random insertions", 120, r -> random(r, 4));
        suite.random("the bottom of the sheet", 30, Tests::bottom);
    }

    /// Parses calls such as `first 1 a; second 2 _`, where `_` is the empty string.
    private static Calls calls(String text) {
        var calls = constructed();
        for (String call : text.split("; ")) {
            String[] words = call.split(" ");
            var arguments = new Object[words.length - 1];
            for (int i = 1; i < words.length; i++) {
                String word = words[i].replace("_", "");
                arguments[i - 1] = word.matches("-?\\d+") ? Integer.valueOf(word) : word;
            }
            calls.call(words[0], arguments);
        }
        return calls.build();
    }

    /// The calls that `text` gives for 1 to `count`, each followed by a separator.
    private static String repeat(int count, IntFunction<String> text) {
        var all = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            all.append(text.apply(i)).append("; ");
        }
        return all.toString();
    }

    /// The methods up to a level.
    private static String[] methods(int level) {
        return String.join(" ", Arrays.copyOf(METHODS, level)).split(" ");
    }

    private static Input random(Rand r, int level) {
        var calls = constructed();
        int top = r.pick(1, 8, 9);
        for (int left = r.between(15, 50); left > 0; left--) {
            String method = r.pick(methods(level));
            switch (method) {
                case "setNumber" -> calls.call(method, cell(r, top), r.between(-3, 4));
                case "sumRange", "largestIn" -> calls.call(method, range(r, top, 2));
                case "setFormula" -> calls.call(method, cell(r, top), formula(r, top));
                case "insertRow" -> calls.call(method, top + r.between(0, 3));
                case "undo" -> calls.call(method);
                default -> calls.call(method, cell(r, top));
            }
        }
        // Insertions push cells below the grid, so look at those, too.
        for (int row = top; level == 4 && row < top + 5; row++) {
            calls.call("textOf", "B" + row).call("sumRange", "A" + row + ":C" + row);
        }
        return input(calls.build());
    }

    private static String cell(Rand r, int top) {
        return r.pick("A", "B", "C") + (top + r.between(0, 2));
    }

    private static String range(Rand r, int top, int extent) {
        char column = (char) ('A' + r.between(0, 1));
        int row = top + r.between(0, 1);
        char lastColumn = (char) (column + r.between(0, extent));
        return "" + column + row + ":" + lastColumn + (row + r.between(0, extent));
    }

    private static String formula(Rand r, int top) {
        var text = new StringBuilder();
        for (int left = r.between(1, 3); left > 0; left--) {
            text.append(text.isEmpty() ? "=" : r.pick("+", "+", "-"));
            text.append(
                    r.pick(cell(r, top), cell(r, top), range(r, top, 1), "" + r.between(0, 12)));
        }
        return text.toString();
    }

    /// Changes in the last rows. A formula in the first row still sees them past row 99.
    private static Input bottom(Rand r) {
        var calls = constructed().call("setFormula", "D1", "=A96:C99+B99");
        for (int left = r.between(10, 24); left > 0; left--) {
            switch (r.between(0, 7)) {
                case 0 -> calls.call("setNumber", cell(r, 97), r.between(-9, 9));
                case 1, 2 -> calls.call("setFormula", cell(r, 97), formula(r, 97));
                case 3 -> calls.call("clearCell", cell(r, 97));
                case 4, 5 -> calls.call("insertRow", r.between(96, 99));
                default -> calls.call("undo");
            }
            calls.call("readCell", "D1").call("textOf", "D1").call("textOf", cell(r, 97));
        }
        return input(calls.build());
    }

    static void valid(Calls sheet) {
        within(sheet.calls().size(), 1, 100, "the number of calls");
        for (Calls.Call call : sheet.calls()) {
            switch (call.method()) {
                case "undo" -> {}
                case "insertRow" -> within(call.intAt(0), 1, 99, "row");
                case "sumRange", "largestIn" -> validRange(call.stringAt(0));
                default -> validCell(call.stringAt(0));
            }
            if (call.method().equals("setNumber")) {
                within(call.intAt(1), -1_000, 1_000, "number");
            } else if (call.method().equals("setFormula")) {
                validFormula(call.stringAt(1));
            }
        }
    }

    private static void validCell(String name) {
        require(name.matches("[A-Z][1-9][0-9]?"), "cells go from A1 to Z99");
    }

    private static void validRange(String area) {
        String[] corners = area.split(":", -1);
        require(corners.length == 2, "a range has two corners");
        validCell(corners[0]);
        validCell(corners[1]);
        require(
                corners[0].charAt(0) <= corners[1].charAt(0) && row(corners[0]) <= row(corners[1]),
                "a range goes from top left to bottom right");
    }

    private static void validFormula(String formula) {
        require(formula.startsWith("="), "a formula starts with =");
        String[] terms = formula.substring(1).split("[+-]", -1);
        within(terms.length, 1, 5, "the number of terms");
        for (String term : terms) {
            if (term.contains(":")) {
                validRange(term);
            } else if (!term.matches("0|[1-9][0-9]{0,2}|1000")) {
                validCell(term);
            }
        }
    }

    private static int row(String cell) {
        return Integer.parseInt(cell.substring(1));
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
