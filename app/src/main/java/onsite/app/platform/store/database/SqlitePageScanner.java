package onsite.app.platform.store.database;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads rows straight from the pages of a SQLite file (<https://sqlite.org/fileformat2.html>).
///
/// SQLite reaches a row through the header, the schema and the B-tree's interior pages, and gives up at the first
/// damaged one. This scans every page independently, so a damaged page costs only the rows on it. It doesn't know which
/// table a row belongs to.
final class SqlitePageScanner implements AutoCloseable {
    private static final int USUAL_PAGE_BYTES = 4096;
    private static final int TABLE_LEAF = 0x0D;
    private static final int WAL_MAGIC = 0x377f0682;
    private static final int WAL_HEADER_BYTES = 32;
    private static final int FRAME_HEADER_BYTES = 24;
    private static final int[] INTEGER_BYTES = {0, 1, 2, 3, 4, 6, 8};

    private final FileChannel file;
    private final @Nullable FileChannel wal;
    private final int pageBytes;

    /// The WAL offset of each page that has a newer version there.
    private final Map<Long, Long> logged = new HashMap<>();

    private long pages;

    /// @param values each a `Long`, a `String` or null
    record Row(long rowid, List<@Nullable Object> values) {}

    SqlitePageScanner(Path database) throws IOException {
        file = FileChannel.open(database);
        Path log = SqliteBackend.wal(database);
        wal = Files.exists(log) ? FileChannel.open(log) : null;
        ByteBuffer header = read(file, 0, 100);
        int size = Short.toUnsignedInt(header.getShort(16));
        boolean intact = StandardCharsets.US_ASCII.encode("SQLite format 3").equals(header.slice(0, 15));
        pageBytes = intact && size >= 512 && Integer.bitCount(size) == 1 ? size : USUAL_PAGE_BYTES;
        pages = Math.ceilDiv(file.size(), pageBytes);
        if (wal != null) {
            readLog(wal);
        }
    }

    /// Pads with zeros past the end of the file.
    private static ByteBuffer read(FileChannel from, long position, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining() && from.read(buffer, position + buffer.position()) > 0) {}
        return buffer.clear();
    }

    /// Reads the WAL frames of complete commits, up to the first bad checksum (§4.1 to §4.3).
    private void readLog(FileChannel log) throws IOException {
        ByteBuffer header = read(log, 0, WAL_HEADER_BYTES);
        if ((header.getInt(0) & ~1) != WAL_MAGIC || header.getInt(8) != pageBytes) {
            return;
        }
        ByteOrder order = (header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        int[] sums = {header.getInt(24), header.getInt(28)};
        Map<Long, Long> pending = new HashMap<>();
        int frameBytes = FRAME_HEADER_BYTES + pageBytes;
        for (long at = WAL_HEADER_BYTES; at + frameBytes <= log.size(); at += frameBytes) {
            ByteBuffer frame = read(log, at, frameBytes);
            add(sums, frame.slice(0, 8).order(order));
            add(sums, frame.slice(FRAME_HEADER_BYTES, pageBytes).order(order));
            if (frame.getLong(8) != header.getLong(16) || frame.getInt(16) != sums[0] || frame.getInt(20) != sums[1]) {
                return;
            }
            pending.put(Integer.toUnsignedLong(frame.getInt(0)), at + FRAME_HEADER_BYTES);
            if (frame.getInt(4) != 0) { // a commit, with the new size of the database
                pages = Integer.toUnsignedLong(frame.getInt(4));
                logged.putAll(pending);
                pending.clear();
            }
        }
    }

    private static void add(int[] sums, ByteBuffer words) {
        while (words.hasRemaining()) {
            sums[0] += words.getInt() + sums[1];
            sums[1] += words.getInt() + sums[0];
        }
    }

    /// The last page of a truncated file is short, so that no row is completed with zeros.
    private ByteBuffer page(long number) throws IOException {
        Long position = logged.get(number);
        if (wal != null && position != null) {
            return read(wal, position, pageBytes);
        }
        long start = (number - 1) * pageBytes;
        return read(file, start, Math.clamp(file.size() - start, 0, pageBytes));
    }

    /// Streams every intact row. Skips page 1, which has only the schema.
    void each(Consumer<Row> taker) throws IOException {
        for (long number = 2; number <= pages; number++) {
            ByteBuffer page = page(number);
            int cells = page.limit() >= 8 && page.get(0) == TABLE_LEAF ? Short.toUnsignedInt(page.getShort(3)) : 0;
            for (int cell = 0; cell < Math.min(cells, (page.limit() - 8) / 2); cell++) {
                row(page, Short.toUnsignedInt(page.getShort(8 + 2 * cell))).ifPresent(taker);
            }
        }
    }

    private Optional<Row> row(ByteBuffer page, int offset) throws IOException {
        try {
            long bytes = varint(page.position(offset));
            long rowid = varint(page);
            require(0 < bytes && bytes <= Math.min(pages * pageBytes, 64 << 20));
            return Optional.of(new Row(rowid, values(payload(page, (int) bytes))));
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException
                | CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static void require(boolean plausible) {
        if (!plausible) {
            throw new IllegalArgumentException("the row is damaged");
        }
    }

    /// A long row continues on a chain of overflow pages (§1.6 and §1.7).
    private ByteBuffer payload(ByteBuffer page, int bytes) throws IOException {
        int most = pageBytes - 35;
        int least = (pageBytes - 12) * 32 / 255 - 23;
        int fitting = least + (bytes - least) % (pageBytes - 4);
        int here = bytes <= most ? bytes : fitting <= most ? fitting : least;
        ByteBuffer payload = ByteBuffer.allocate(bytes).put(page.slice(page.position(), here));
        long next = here < bytes ? page.getInt(page.position() + here) : 0;
        while (payload.hasRemaining()) {
            require(1 < next && next <= pages);
            ByteBuffer more = page(next);
            require(more.mismatch(ByteBuffer.allocate(more.limit())) >= 0); // not wiped
            next = more.getInt();
            payload.put(more.limit(4 + Math.min(pageBytes - 4, payload.remaining())));
        }
        require(next == 0);
        return payload.flip();
    }

    /// A record is a list of types, then the values (§2.1). Onsite stores no floats and no blobs.
    private static List<@Nullable Object> values(ByteBuffer record) throws CharacterCodingException {
        long headerBytes = varint(record);
        require(headerBytes <= record.limit());
        ByteBuffer data = record.duplicate().position((int) headerBytes);
        List<@Nullable Object> values = new ArrayList<>();
        while (record.position() < headerBytes) {
            long type = varint(record);
            if (type == 0) {
                values.add(null);
            } else if (0 < type && type < INTEGER_BYTES.length) {
                long number = data.get();
                for (int i = 1; i < INTEGER_BYTES[(int) type]; i++) {
                    number = number << 8 | Byte.toUnsignedLong(data.get());
                }
                values.add(number);
            } else if (type == 8 || type == 9) {
                values.add(type - 8);
            } else {
                require(type >= 13 && type % 2 == 1 && (type - 13) / 2 <= data.remaining());
                int bytes = (int) ((type - 13) / 2);
                ByteBuffer text = data.slice(data.position(), bytes);
                values.add(StandardCharsets.UTF_8.newDecoder().decode(text).toString());
                data.position(data.position() + bytes);
            }
        }
        require(!data.hasRemaining());
        return values;
    }

    private static long varint(ByteBuffer bytes) {
        long value = 0;
        for (int i = 0; i < 8; i++) {
            byte next = bytes.get();
            value = value << 7 | (next & 0x7F);
            if (next >= 0) {
                return value;
            }
        }
        return value << 8 | Byte.toUnsignedLong(bytes.get());
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (wal != null) {
                wal.close();
            }
        }
    }
}
