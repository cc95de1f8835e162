package onsite.systems.blocks.redis;

import java.util.Objects;

/// Commands on strings. A counter is a string that contains a number.
final class StringCommands {
    /// The options of `SET` and `GETEX`.
    ///
    /// @param only `NX`, `XX` or empty
    /// @param expiry such as `EX` or `KEEPTTL`; may be empty
    private record Options(String only, boolean get, String expiry, String amount) {
        /// @param allowed the options, with a space before and after each
        static Options of(CommandCall call, int first, String allowed) {
            String only = "";
            boolean get = false;
            String expiry = "";
            String amount = "";
            for (int i = first; i < call.words().size(); i++) {
                String option = call.option(i);
                switch (allowed.contains(" " + option + " ") ? option : "") {
                    case "NX", "XX" -> only = either(only, option);
                    case "GET" -> get = true;
                    case "KEEPTTL", "PERSIST" -> expiry = either(expiry, option);
                    case "EX", "PX", "EXAT", "PXAT" -> {
                        expiry = either(expiry, option);
                        amount = call.word(++i);
                    }
                    default -> throw CommandException.syntax();
                }
            }
            return new Options(only, get, expiry, amount);
        }

        private static String either(String before, String option) {
            if (!before.isEmpty() && !before.equals(option)) {
                throw CommandException.syntax();
            }
            return option;
        }

        long expiresAt(CommandCall call) {
            return switch (expiry) {
                case "", "PERSIST" -> Store.NEVER;
                case "KEEPTTL" -> call.expiresAt();
                default ->
                    time(call, amount, expiry.startsWith("EX") ? 1_000 : 1, expiry.endsWith("AT") ? 0 : call.now());
            };
        }
    }

    private StringCommands() {}

    /// `SET key value [NX | XX] [GET] [EX seconds | PX milliseconds | KEEPTTL …]`. With `NX` and
    /// `PX` it's the usual lock: one client gets `OK`, and the lock expires if that client dies.
    static String set(CommandCall call) {
        var options = Options.of(call, 3, " NX XX GET KEEPTTL EX PX EXAT PXAT ");
        long expiresAt = options.expiresAt(call);
        String before = options.get ? call.text() : null;
        boolean allowed = !options.only.equals(call.exists() ? "NX" : "XX");
        if (allowed) {
            call.put(call.word(2), expiresAt);
        }
        return options.get || !allowed ? call.bulk(before) : Reply.OK;
    }

    private static long time(CommandCall call, String amount, int unit, long since) {
        long number = RedisNumbers.integer(amount);
        if (number <= 0) {
            throw KeyCommands.invalidTime(call);
        }
        return KeyCommands.time(call, number, unit, since);
    }

    static String getAndExpire(CommandCall call) {
        var options = Options.of(call, 2, " PERSIST EX PX EXAT PXAT ");
        String text = call.text();
        if (text != null && !options.expiry.isEmpty()) {
            long expiresAt = options.expiresAt(call);
            if (expiresAt != Store.NEVER || call.expiresAt() != Store.NEVER) {
                call.put(text, expiresAt);
            }
        }
        return call.bulk(text);
    }

    static String getAndSet(CommandCall call) {
        String before = call.text();
        call.put(call.word(2), Store.NEVER);
        return call.bulk(before);
    }

    static String getAndDelete(CommandCall call) {
        String before = call.text();
        call.delete();
        return call.bulk(before);
    }

    /// @param unit 1000 for seconds
    static String setFor(CommandCall call, int unit) {
        call.put(call.word(3), time(call, call.word(2), unit, call.now()));
        return Reply.OK;
    }

    static String getAll(CommandCall call) {
        return Reply.array(call.each().stream()
                .map(one -> call.bulk(one.value() instanceof String text ? text : null))
                .toList());
    }

    /// @param onlyNew whether to set none of them if one exists
    static String setAll(CommandCall call, boolean onlyNew) {
        if (call.words().size() % 2 == 0) {
            throw CommandException.wrongNumber(call.name());
        }
        for (int i = 1; onlyNew && i < call.words().size(); i += 2) {
            if (call.about(call.word(i)).exists()) {
                return Reply.number(0);
            }
        }
        for (int i = 1; i < call.words().size(); i += 2) {
            call.about(call.word(i)).put(call.word(i + 1), Store.NEVER);
        }
        return onlyNew ? Reply.number(1) : Reply.OK;
    }

    static String textOrEmpty(CommandCall call) {
        return Objects.requireNonNullElse(call.text(), "");
    }

    static String append(CommandCall call) {
        String before = textOrEmpty(call);
        checkLength(before.length(), call.word(2));
        call.keep(before + call.word(2));
        return Reply.number((long) before.length() + call.word(2).length());
    }

    static String part(CommandCall call) {
        long first = call.integer(2);
        long last = call.integer(3);
        String text = textOrEmpty(call);
        if (text.isEmpty() || last < 0 && first < 0 && first > last) {
            return Reply.bulk("");
        }
        IndexRange span = IndexRange.of(first, Math.max(last, -text.length()), text.length());
        return Reply.bulk(text.substring(span.from(), span.to()));
    }

    static String overwrite(CommandCall call) {
        long offset = call.integer(2);
        if (offset < 0) {
            throw new CommandException("ERR offset is out of range");
        }
        var text = new StringBuilder(textOrEmpty(call));
        String part = call.word(3);
        if (!part.isEmpty()) {
            checkLength(offset, part);
            int end = (int) offset + part.length();
            text.setLength(Math.max(text.length(), end));
            call.keep(text.replace((int) offset, end, part).toString());
        }
        return Reply.number(text.length());
    }

    private static void checkLength(long offset, String part) {
        if (offset > RespConnection.COMMAND_BYTES_MAX - part.length()) {
            throw new CommandException("ERR string exceeds maximum allowed size (16 MB)");
        }
    }

    static String subtract(CommandCall call) {
        long amount = call.integer(2);
        if (amount == Long.MIN_VALUE) { // its negative doesn't fit
            throw new CommandException("ERR decrement would overflow");
        }
        return add(call, -amount);
    }

    static String add(CommandCall call, long amount) {
        String text = call.text();
        long sum = RedisNumbers.sum(text == null ? 0 : RedisNumbers.integer(text), amount);
        call.keep(String.valueOf(sum));
        return Reply.number(sum);
    }

    static String addDecimal(CommandCall call) {
        String sum = RedisNumbers.decimalSum(Objects.requireNonNullElse(call.text(), "0"), call.word(2));
        call.keep(sum);
        return Reply.bulk(sum);
    }
}
