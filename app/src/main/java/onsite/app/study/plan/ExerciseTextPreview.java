package onsite.app.study.plan;

/// The first sentences of an exercise, as a preview.
final class ExerciseTextPreview {
    private static final int CHARACTERS = 150;

    private ExerciseTextPreview() {}

    /// @param markdown its text
    /// @return plain text: as many sentences of the first paragraph as fit
    static String of(String markdown) {
        if (markdown.isEmpty()) {
            return "";
        }
        String text = markdown.strip()
                .replaceFirst("(?s)\n\\s*\n.*", "")
                .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                .replaceAll("[`*]|^#+ ", "")
                .replaceAll("\\s+", " ");
        var beginning = new StringBuilder();
        for (String sentence : text.split("(?<=[.?!]) ", -1)) {
            if (!beginning.isEmpty() && beginning.length() + sentence.length() > CHARACTERS) {
                break;
            }
            beginning.append(beginning.isEmpty() ? "" : " ").append(sentence);
        }
        return beginning.toString();
    }
}
