package onsite.catalog.snapshot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32;

/// A cache file that holds one record and is valid while its key is unchanged. An I/O error counts as a cache miss.
///
/// @param file its folder must exist; only the same build of Onsite may have written it
/// @param key a hash of everything that the record was computed from
record RecordCacheFile(Path file, long key) {
    private static final String FORM = "onsite content 2";

    <R extends Record> Optional<R> read(Class<R> type) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Files.readAllBytes(file);
            try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
                boolean fits = RecordCodec.readText(in).equals(FORM)
                        && in.readLong() == key
                        && in.readLong() == checksum(bytes, bytes.length - in.available());
                return fits ? Optional.of(type.cast(new RecordCodec(type).read(in))) : Optional.empty();
            }
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // not whole
        }
    }

    /// @param isDue decides whether to write, given the file system's current time
    /// @return whether the file was written
    boolean write(Record value, Predicate<Instant> isDue) {
        try {
            Path part = Files.createTempFile(file.getParent(), file.getFileName() + ".", ".part");
            try {
                if (!isDue.test(Files.getLastModifiedTime(part).toInstant())) {
                    return false;
                }
                Files.write(part, bytes(value));
                part.toFile().setReadable(true, false); // whoever may run this build
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
                return true;
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            return false; // the next start reads the folder again, which is all that is lost
        }
    }

    private byte[] bytes(Record value) throws IOException {
        var kept = new ByteArrayOutputStream();
        new RecordCodec(value.getClass()).write(new DataOutputStream(kept), value);
        var whole = new ByteArrayOutputStream();
        var head = new DataOutputStream(whole);
        RecordCodec.writeText(head, FORM);
        head.writeLong(key);
        head.writeLong(checksum(kept.toByteArray(), 0));
        kept.writeTo(head);
        return whole.toByteArray();
    }

    private static long checksum(byte[] bytes, int from) {
        var crc = new CRC32();
        crc.update(bytes, from, bytes.length - from);
        return crc.getValue();
    }
}
