package onsite.systems.blocks.redis;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The arguments `cursor [MATCH pattern] [COUNT n] [TYPE type]` of `SCAN` and its relatives.
///
/// @param cursor unsigned
public record ScanOptions(long cursor, String pattern, long count, Optional<String> type) {
    /// @param words from the cursor on
    public static ScanOptions of(List<String> words) {
        long cursor = cursor(words.getFirst());
        String pattern = "*";
        long count = 10;
        Optional<String> type = Optional.empty();
        for (int i = 1; i < words.size(); i += 2) {
            if (i + 1 == words.size()) {
                throw CommandException.syntax();
            }
            switch (words.get(i).toUpperCase(Locale.ROOT)) {
                case "MATCH" -> pattern = words.get(i + 1);
                case "COUNT" -> count = RedisNumbers.integer(words.get(i + 1));
                case "TYPE" -> type = Optional.of(words.get(i + 1));
                default -> throw CommandException.syntax();
            }
            if (count < 1) {
                throw CommandException.syntax();
            }
        }
        return new ScanOptions(cursor, pattern, count, type);
    }

    private static long cursor(String text) {
        try {
            return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new CommandException("ERR invalid cursor");
        }
    }

    /// Returns a whole container at once, as Redis does with small ones.
    ///
    /// @param elements each starts with the word that has to match
    static String whole(CommandCall call, Stream<List<String>> elements) {
        ScanOptions scan = of(call.from(2));
        if (scan.type.isPresent()) {
            throw CommandException.syntax();
        }
        return reply(
                0,
                elements.filter(element -> Glob.matches(scan.pattern, element.getFirst()))
                        .flatMap(List::stream)
                        .toList());
    }

    public static String reply(int nextCursor, List<String> found) {
        return Reply.array(List.of(Reply.bulk(String.valueOf(nextCursor)), Reply.bulks(found)));
    }
}
