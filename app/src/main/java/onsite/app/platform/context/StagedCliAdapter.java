package onsite.app.platform.context;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.exercise.Language;

/// An exercise whose next stage `start --stage` hands out, with its statement in a file such as `LEVEL-2.md`.
public interface StagedCliAdapter extends CliAdapter {
    List<String> stageTitles();

    @Override
    default int stages() {
        return stageTitles().size();
    }

    @Override
    default Path statement(int stage) {
        return Path.of(stageNoun().toUpperCase(Locale.ROOT) + "-" + stage + ".md");
    }

    @Override
    default Optional<String> next(int passed, Language language) {
        String command = "./onsite start %s --lang %s --stage %d".formatted(id(), language.id(), passed + 1);
        return stageTitles().stream().skip(passed).findFirst().map(title -> "Up next: " + title + "\n" + command);
    }
}
