package onsite.localmodels.speech;

import java.util.List;

/// The names on a candidate's board or in their code, which they're likely to say.
///
/// @param names plain ASCII words, and few enough for Whisper's prompt
public record OwnNames(List<String> names) {

    public static final OwnNames NONE = new OwnNames(List.of());

    private static final int NAMES_MAX = 20;
    private static final int CHARACTERS_MAX = 30;

    public OwnNames {
        names = names.stream()
                .map(name -> name.replaceAll("[^A-Za-z0-9]+", " ").strip())
                .filter(name -> name.length() > 1 && name.length() <= CHARACTERS_MAX)
                .distinct()
                .limit(NAMES_MAX)
                .toList();
    }
}
