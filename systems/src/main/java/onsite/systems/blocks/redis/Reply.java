package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Encodes and decodes RESP replies. The first character gives the type.
public final class Reply {
    public static final String OK = "+OK\r\n";

    private Reply() {}

    /// @param sentence starts with a Redis error code, such as `ERR`
    public static String error(String sentence) {
        return "-" + sentence.replace('\r', ' ').replace('\n', ' ') + "\r\n";
    }

    public static String number(long number) {
        return ":" + number + "\r\n";
    }

    public static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }

    /// The null reply.
    public static String none(boolean resp3) {
        return resp3 ? "_\r\n" : "$-1\r\n";
    }

    public static String array(List<String> replies) {
        return "*" + replies.size() + "\r\n" + String.join("", replies);
    }

    /// @param facts alternating names and values. Before RESP 3, there were only arrays
    public static String map(boolean resp3, String... facts) {
        return (resp3 ? "%" + facts.length / 2 : "*" + facts.length) + "\r\n" + String.join("", facts);
    }

    /// The number in a reply.
    public static long number(String reply) {
        return Long.parseLong(reply, 1, reply.length() - 2, 10);
    }

    /// The null array.
    public static String noArray(boolean resp3) {
        return resp3 ? "_\r\n" : "*-1\r\n";
    }

    /// An array of strings.
    public static String bulks(Collection<String> values) {
        return array(values.stream().map(Reply::bulk).toList());
    }

    /// The string in a reply.
    public static String value(String bulk) {
        return bulk.substring(bulk.indexOf('\n') + 1, bulk.length() - 2);
    }

    /// The strings in an array.
    public static List<String> values(String array) {
        return elements(array).stream().map(Reply::value).toList();
    }

    /// The replies in an array.
    public static List<String> elements(String array) {
        var elements = new ArrayList<String>();
        for (int next = array.indexOf('\n') + 1; next < array.length(); ) {
            int end = end(array, next);
            elements.add(array.substring(next, end));
            next = end;
        }
        return elements;
    }

    private static int end(String replies, int start) {
        int end = replies.indexOf('\n', start) + 1;
        String line = replies.substring(start, end - 2);
        for (int missing = parts(line); missing > 0; missing--) {
            end = end(replies, end);
        }
        return end + bytes(line);
    }

    /// How many replies are inside the one that starts with this line.
    static int parts(String line) {
        return switch (line.charAt(0)) {
            case '*', '~' -> Integer.parseInt(line.substring(1));
            case '%' -> 2 * Integer.parseInt(line.substring(1));
            default -> 0;
        };
    }

    /// How many bytes of a string follow this line, with their line break.
    static int bytes(String line) {
        boolean text = (line.startsWith("$") || line.startsWith("=")) && !line.equals("$-1");
        return text ? Integer.parseInt(line.substring(1)) + 2 : 0;
    }
}
