// Wrong: keeps a cell's formula after `set` stores a number there.
import java.util.*;

class Excel {
    private record Cell(int row, char column) {
        static Cell parse(String name) {
            return new Cell(Integer.parseInt(name.substring(1)), name.charAt(0));
        }
    }

    private final Map<Cell, Integer> values = new HashMap<>();
    private final Map<Cell, String[]> formulas = new HashMap<>();
    private final Map<Cell, Integer> cache = new HashMap<>();

    Excel(int height, char width) {}

    void set(int row, char column, int val) {
        Cell cell = new Cell(row, column);
        values.put(cell, val);
        cache.clear();
    }

    int get(int row, char column) {
        Cell cell = new Cell(row, column);
        if (!formulas.containsKey(cell)) {
            return values.getOrDefault(cell, 0);
        }
        if (!cache.containsKey(cell)) {
            cache.put(cell, evaluate(formulas.get(cell)));
        }
        return cache.get(cell);
    }

    int sum(int row, char column, String[] numbers) {
        formulas.put(new Cell(row, column), numbers);
        cache.clear();
        return get(row, column);
    }

    private int evaluate(String[] numbers) {
        int total = 0;
        for (String entry : numbers) {
            String[] corners = entry.split(":");
            Cell first = Cell.parse(corners[0]);
            Cell last = Cell.parse(corners[corners.length - 1]);
            for (int row = first.row; row <= last.row; row++) {
                for (char column = first.column; column <= last.column; column++) {
                    total += get(row, column);
                }
            }
        }
        return total;
    }
}
