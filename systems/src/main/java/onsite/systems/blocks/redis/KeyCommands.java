package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commands on keys of any type.
final class KeyCommands {
    private static final Set<String> CONDITIONS = Set.of("NX", "XX", "GT", "LT");

    private KeyCommands() {}

    static String typeOf(@Nullable Object value) {
        return switch (value) {
            case null -> "none";
            case CollectionValue many -> many.type();
            default -> "string";
        };
    }

    static String count(CommandCall call) {
        return Reply.number(call.each().stream().filter(CommandCall::exists).count());
    }

    static String delete(CommandCall call) {
        return Reply.number(call.each().stream().filter(CommandCall::delete).count());
    }

    /// @param unit 1000 for seconds
    /// @param since now for the remaining TTL, 0 for the absolute expiry time
    static String expiry(CommandCall call, int unit, long since) {
        if (!call.exists()) {
            return Reply.number(-2);
        }
        long at = call.expiresAt();
        return Reply.number(at == Store.NEVER ? -1 : (at - since + unit / 2) / unit);
    }

    /// `EXPIRE key time [NX | XX | GT | LT]`.
    static String expire(CommandCall call, int unit, long since) {
        var only = new HashSet<String>();
        for (int i = 3; i < call.words().size(); i++) {
            if (!CONDITIONS.contains(call.option(i))) {
                throw new CommandException("ERR Unsupported option " + call.word(i));
            }
            only.add(call.option(i));
        }
        if (only.contains("NX") && only.size() > 1) {
            throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (only.contains("GT") && only.contains("LT")) {
            throw new CommandException("ERR GT and LT options at the same time are not compatible");
        }
        long time = time(call, call.integer(2), unit, since);
        long before = call.expiresAt();
        Object value = call.value();
        if (value == null
                || only.contains(before == Store.NEVER ? "XX" : "NX")
                || only.contains("GT") && time <= before
                || only.contains("LT") && time >= before) {
            return Reply.number(0);
        }
        call.put(value, time);
        return Reply.number(1);
    }

    /// In milliseconds since 1970.
    static long time(CommandCall call, long amount, int unit, long since) {
        try {
            return Math.min(Store.NEVER - 1, Math.addExact(since, Math.multiplyExact(amount, unit)));
        } catch (ArithmeticException e) {
            throw invalidTime(call);
        }
    }

    static CommandException invalidTime(CommandCall call) {
        return new CommandException("ERR invalid expire time in '" + call.name() + "' command");
    }

    static String persist(CommandCall call) {
        if (call.expiresAt() == Store.NEVER) {
            return Reply.number(0);
        }
        call.put(Objects.requireNonNull(call.value()), Store.NEVER);
        return Reply.number(1);
    }

    static String rename(CommandCall call, boolean replace) {
        Object value = call.value();
        if (value == null) {
            throw new CommandException("ERR no such key");
        }
        CommandCall target = call.about(call.word(2));
        boolean moves = !target.key().equals(call.key()) && (replace || !target.exists());
        if (moves) {
            target.put(value, call.expiresAt());
            call.delete();
        }
        return replace ? Reply.OK : CommandCall.yesOrNo(moves);
    }

    /// `COPY source target [DB 0] [REPLACE]`.
    static String copy(CommandCall call) {
        boolean replace = false;
        for (int i = 3; i < call.words().size(); i++) {
            if (call.option(i).equals("REPLACE")) {
                replace = true;
            } else if (!call.option(i).equals("DB")) {
                throw CommandException.syntax();
            } else if (call.integer(++i) != 0) {
                throw new CommandException("ERR DB index is out of range");
            }
        }
        CommandCall target = call.about(call.word(2));
        if (target.key().equals(call.key())) {
            throw new CommandException("ERR source and destination objects are the same");
        }
        if (!call.exists() || target.exists() && !replace) {
            return Reply.number(0);
        }
        for (List<String> original : call.store().recreate(call.key())) {
            var words = new ArrayList<>(original);
            words.set(1, target.key());
            Commands.run(new CommandCall(call.store(), words, call.now(), false, call.changed()));
        }
        return Reply.number(1);
    }
}
