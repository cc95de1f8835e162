package onsite.incident.live;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.incident.drill.Evidence;

/// The live objects of a server, as `jcmd GC.class_histogram` counts them.
///
/// @param rows the largest classes by size, and the shop's own with the most instances
public record HeapHistogram(String server, List<Row> rows) {
    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d{1,15}) +(\\d{1,15}) +(\\S+)");
    private static final int LARGEST = 8;
    private static final int OURS = 5;

    public HeapHistogram {
        rows = List.copyOf(rows);
    }

    /// @param type such as `byte[]`
    /// @param moreObjects since the last histogram of this server; empty in the first one
    public record Row(String type, long objects, long bytes, Optional<Long> moreObjects, Optional<Long> moreBytes) {}

    static HeapHistogram parse(String server, String text, Optional<String> earlier) {
        Optional<Map<String, Row>> before = earlier.map(each -> rows(each, Optional.empty()));
        Collection<Row> all = rows(text, before).values();
        Stream<Row> ours = all.stream()
                .filter(row -> row.type().startsWith("shop.") && !row.type().contains("$$Lambda"))
                .sorted(Comparator.comparingLong(Row::objects).reversed())
                .limit(OURS);
        return new HeapHistogram(
                server,
                Stream.concat(all.stream().limit(LARGEST), ours).distinct().toList());
    }

    private static Map<String, Row> rows(String text, Optional<Map<String, Row>> before) {
        var rows = new LinkedHashMap<String, Row>();
        for (Matcher row = ROW.matcher(text); row.find(); ) {
            String type = readable(row.group(3));
            long objects = Long.parseLong(row.group(1));
            long bytes = Long.parseLong(row.group(2));
            Optional<Row> old =
                    before.map(all -> all.getOrDefault(type, new Row(type, 0, 0, Optional.empty(), Optional.empty())));
            rows.putIfAbsent(
                    type,
                    new Row(
                            type,
                            objects,
                            bytes,
                            old.map(each -> objects - each.objects()),
                            old.map(each -> bytes - each.bytes())));
        }
        return rows;
    }

    private static String readable(String type) {
        return switch (type) {
            case "[B" -> "byte[]";
            case "[C" -> "char[]";
            case "[I" -> "int[]";
            case "[J" -> "long[]";
            default -> type.replaceFirst("^\\[L(.*);$", "$1[]");
        };
    }

    public Evidence evidence() {
        return new Evidence(
                Evidence.Kind.HEAP,
                server,
                "",
                "A heap histogram of " + server,
                rows.stream()
                        .map(row -> new Evidence.Fact(row.type(), (double) row.objects()))
                        .toList());
    }
}
