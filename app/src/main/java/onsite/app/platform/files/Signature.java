package onsite.app.platform.files;

import java.nio.charset.StandardCharsets;

/// What a file is, judging by its first bytes.
enum Signature {
    PDF,
    ZIP,
    /// DOC and XLS, and any Office file that has a password.
    COMPOUND,
    OTHER;

    static final int BYTES = 1024;

    static Signature of(byte[] file) {
        String start = start(file);
        if (start.startsWith("PK\3\4")) {
            return ZIP;
        }
        if (start.startsWith("\u00d0\u00cf\21\u00e0")) {
            return COMPOUND;
        }
        return start.contains("%PDF-") ? PDF : OTHER;
    }

    static String start(byte[] file) {
        return new String(file, 0, Math.min(file.length, BYTES), StandardCharsets.ISO_8859_1);
    }
}
