package onsite.app.platform.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import onsite.exercise.ExerciseInfo;

/// An exercise's thumbnail: lines, circles and boxes on a canvas of 160 by 80, with one part filled. `sketch.jte` shows
/// it.
public record ExerciseThumbnail(Html shapes) {
    private static final Map<String, Optional<ExerciseThumbnail>> READ = new ConcurrentHashMap<>();
    private static final Map<String, String> FILE_NAMES = new ConcurrentHashMap<>();

    /// The exercise's own picture, or else that of its chapter, or else that of its kind.
    public static ExerciseThumbnail of(ExerciseInfo exercise) {
        if (!exercise.teaser().picture().isEmpty()) {
            return new ExerciseThumbnail(new Html(exercise.teaser().picture()));
        }
        return ofChapter(exercise.id().kind(), exercise.group());
    }

    /// @param chapter such as `Hash tables`, whose file is `problem-hash-tables.svg`
    public static ExerciseThumbnail ofChapter(String kind, String chapter) {
        String name = FILE_NAMES.computeIfAbsent(
                chapter, _ -> chapter.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-"));
        return find(kind + "-" + name).orElseGet(() -> named(kind));
    }

    /// @param name of a file under `onsite/sketches`, such as a kind of exercise; a name without a
    ///   file gets a neutral picture
    public static ExerciseThumbnail named(String name) {
        return find(name).or(() -> find("exercise")).orElseThrow();
    }

    private static Optional<ExerciseThumbnail> find(String name) {
        return READ.computeIfAbsent(name, ExerciseThumbnail::read);
    }

    private static Optional<ExerciseThumbnail> read(String name) {
        try (InputStream in = ExerciseThumbnail.class.getResourceAsStream("/onsite/sketches/" + name + ".svg")) {
            if (in == null) {
                return Optional.empty();
            }
            String svg = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Optional.of(new ExerciseThumbnail(
                    new Html(svg.replaceAll("</?svg[^>]*>", "").strip())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
