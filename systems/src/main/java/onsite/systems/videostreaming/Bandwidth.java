package onsite.systems.videostreaming;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The bit rate that a viewer needs for a rendition, measured from its files. The rate that we asked ffmpeg for won't
/// do: audio, container overhead and busy scenes come on top, and a player that believed it would stall.
record Bandwidth(long peak, long average) {
    record Piece(double seconds, long bytes) {}

    private static final Pattern PIECE = Pattern.compile("#EXTINF:([\\d.]+),\\R(.+)");
    private static final Pattern TARGET = Pattern.compile("#EXT-X-TARGETDURATION:(\\d+)");

    /// @param rendition the folder with `index.m3u8` and its segments
    static Bandwidth measure(Path rendition) {
        try {
            String playlist = Files.readString(rendition.resolve("index.m3u8"));
            var target = TARGET.matcher(playlist).results().findFirst().orElseThrow();
            var pieces = PIECE.matcher(playlist)
                    .results()
                    .map(piece -> new Piece(
                            Double.parseDouble(piece.group(1)),
                            rendition.resolve(piece.group(2)).toFile().length()))
                    .toList();
            return of(pieces, Integer.parseInt(target.group(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The peak is the highest rate of any run of segments that lasts 0.5 to 1.5 times the target duration (RFC
    /// 8216, section 4.1). So a last segment of one frame doesn't count on its own.
    static Bandwidth of(List<Piece> pieces, int targetSeconds) {
        long average = rate(pieces);
        long peak = average;
        for (int from = 0; from < pieces.size(); from++) {
            double seconds = 0;
            for (int to = from; to < pieces.size() && seconds <= 1.5 * targetSeconds; to++) {
                seconds += pieces.get(to).seconds;
                if (seconds >= 0.5 * targetSeconds && seconds <= 1.5 * targetSeconds) {
                    peak = Math.max(peak, rate(pieces.subList(from, to + 1)));
                }
            }
        }
        return new Bandwidth(peak, average);
    }

    private static long rate(List<Piece> pieces) {
        double seconds = pieces.stream().mapToDouble(Piece::seconds).sum();
        long bits = 8 * pieces.stream().mapToLong(Piece::bytes).sum();
        return (long) Math.ceil(bits / Math.max(seconds, 0.001));
    }
}
