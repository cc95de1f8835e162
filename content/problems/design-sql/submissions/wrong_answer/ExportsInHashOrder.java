import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: exports the rows in hash order instead of by ID.
class SQL {
    private static class Table {
        final Map<Integer, List<String>> rows = new HashMap<>();
        final int width;
        int nextId = 1;

        Table(int width) {
            this.width = width;
        }
    }

    private final Map<String, Table> tables = new HashMap<>();
    private final Table missing = new Table(0);

    SQL(List<String> names, List<Integer> columns) {
        for (int i = 0; i < names.size(); i++) {
            tables.put(names.get(i), new Table(columns.get(i)));
        }
    }

    boolean ins(String name, List<String> row) {
        Table table = table(name);
        if (row.size() != table.width) {
            return false;
        }
        table.rows.put(table.nextId++, row);
        return true;
    }

    void rmv(String name, int rowId) {
        table(name).rows.remove(rowId);
    }

    String sel(String name, int rowId, int columnId) {
        List<String> row = table(name).rows.getOrDefault(rowId, List.of());
        return columnId <= row.size() ? row.get(columnId - 1) : "<null>";
    }

    List<String> exp(String name) {
        List<String> lines = new ArrayList<>();
        table(name).rows.forEach((id, row) -> lines.add(id + "," + String.join(",", row)));
        return lines;
    }

    private Table table(String name) {
        return tables.getOrDefault(name, missing);
    }
}
