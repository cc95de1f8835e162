package onsite.app.study.anki;

/// A part of an Anki card that Onsite can't keep.
enum CardLoss {
    OCCLUSION("masks over a picture, which Onsite can't draw"),
    MISSING_PICTURE("a picture that isn't in the file"),
    WEB_PICTURE("a picture from the web, which Onsite doesn't load"),
    LARGE_PICTURE("a picture over the limit of 5 MB"),
    NO_ROOM("a picture beyond the limit of 50 MB for all your pictures"),
    PICTURE_FORMAT("a picture that isn't a PNG, JPEG, GIF, WebP, AVIF, BMP or SVG file"),
    SOUND("sound or video, which Onsite doesn't play"),
    EMBEDDED("an embedded page or drawing, which Onsite doesn't show"),
    SCRIPT("a script, which Onsite doesn't run"),
    LATEX("a [latex] block, of which Onsite typesets only the formulas"),
    HINT("a hint to click on, which Onsite leaves out of the question");

    private final String words;

    CardLoss(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
