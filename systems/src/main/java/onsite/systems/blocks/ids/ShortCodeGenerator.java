package onsite.systems.blocks.ids;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Issues short codes of up to eight letters and digits. Two servers never issue the same one, and nobody can guess the
/// next one from the last.
///
/// Server 1 counts 17, 33, 49 and so on, server 2 counts 18, 34, 50: no overlap, no coordination. A counter is easy to
/// guess, so we permute it. A Feistel network maps each 40-bit id to a different 40-bit number, in an order that only
/// the key reveals. We use ten rounds, like FF1 (NIST SP 800-38G), because the halves are small.
public final class ShortCodeGenerator {
    /// @param id the counter behind it; store it, so that the next start can continue
    public record Code(long id, String text) {}

    /// The number of servers that can issue codes.
    public static final int SERVERS = 16;

    private static final int ROUNDS = 10;
    private static final int HALF_BITS = 20;
    private static final int HALF = (1 << HALF_BITS) - 1;

    private final Mac mac;
    private long nextId;

    /// @param secret the same for all servers
    /// @param server from 0 to 15
    /// @param lastId the highest id that any server has stored. An id that was issued but never
    ///   stored may come again after a crash. That's fine: nobody has seen its code.
    public ShortCodeGenerator(byte[] secret, int server, long lastId) {
        try {
            mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
        nextId = (lastId / SERVERS + 1) * SERVERS + server;
    }

    public synchronized Code next() {
        long id = nextId;
        nextId += SERVERS;
        return new Code(id, Long.toString(shuffle(id), Character.MAX_RADIX));
    }

    private long shuffle(long id) {
        int left = (int) (id >>> HALF_BITS);
        int right = (int) id & HALF;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] hash = mac.doFinal(
                    ByteBuffer.allocate(8).putInt(round).putInt(right).array());
            int mixed = left ^ (ByteBuffer.wrap(hash).getInt() & HALF);
            left = right;
            right = mixed;
        }
        return (long) left << HALF_BITS | right;
    }
}
