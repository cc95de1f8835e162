package onsite.app.platform.cards;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.catalog.file.Sha256Builder;

/// A picture on the candidate's cards. Its id is a file name that's derived from its content.
public record CardPicture(String base64) {
    public static final JournalEntryKind<CardPicture> KIND = JournalEntryKind.of("card-picture", CardPicture.class);

    public static final int BYTES_MAX = 5_000_000;

    /// For one person. Importing an export holds all of them in memory.
    public static final int TOTAL_BYTES_MAX = 50_000_000;

    /// The first bytes of each format.
    private static final Map<String, String> SIGNATURES = Map.of(
            "png", "\\x89PNG",
            "jpeg", "\\xff\\xd8\\xff",
            "gif", "GIF8",
            "webp", "RIFF....WEBP",
            "avif", "....ftypavi",
            "bmp", "BM",
            "svg", "(\\xef\\xbb\\xbf)?\\s*(<[?!].*)?<svg");

    public CardPicture {
        if (Base64.getDecoder().decode(base64).length > BYTES_MAX) {
            throw new IllegalArgumentException("a picture can have at most " + BYTES_MAX + " bytes");
        }
    }

    public static CardPicture of(byte[] content) {
        return new CardPicture(Base64.getEncoder().encodeToString(content));
    }

    public byte[] content() {
        return Base64.getDecoder().decode(base64);
    }

    /// Empty unless it's a picture that browsers show.
    public static Optional<String> nameOf(byte[] content) {
        var start = new String(content, 0, Math.min(content.length, 4096), StandardCharsets.ISO_8859_1);
        String hash = HexFormat.of().formatHex(Sha256Builder.newDigest().digest(content), 0, 16);
        return SIGNATURES.entrySet().stream()
                .filter(format -> start.matches("(?s)" + format.getValue() + ".*"))
                .map(format -> "onsite-" + hash + "." + format.getKey())
                .min(Comparator.naturalOrder());
    }

    /// @param name matches [#CardLinks.PICTURE]
    public static String contentType(String name) {
        return name.endsWith(".svg") ? "image/svg+xml" : "image/" + name.substring(name.indexOf('.') + 1);
    }
}
