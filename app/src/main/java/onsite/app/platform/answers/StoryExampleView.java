package onsite.app.platform.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.catalog.interview.StoryExample;

/// The view model of an invented story, with the differences between its two tellings marked.
public record StoryExampleView(StoryExample story) {

    /// @param number of the difference that it shows, from 1; 0 for the text in between
    public record Piece(String text, int number) {}

    public String address() {
        return "/stories/examples/" + story.id();
    }

    public List<Piece> weak() {
        return pieces(story.weak(), difference -> difference.weak().orElse(""));
    }

    public List<Piece> strong() {
        return pieces(story.strong(), StoryExample.Difference::strong);
    }

    /// Of two passages that overlap, the first one is marked.
    private List<Piece> pieces(String telling, Function<StoryExample.Difference, String> passageOf) {
        var passages = new TreeMap<Integer, Piece>();
        for (int i = 0; i < story.differences().size(); i++) {
            String passage = passageOf.apply(story.differences().get(i));
            if (!passage.isEmpty()) {
                passages.put(telling.indexOf(passage), new Piece(passage, i + 1));
            }
        }
        List<Piece> pieces = new ArrayList<>();
        int end = 0;
        for (Map.Entry<Integer, Piece> each : passages.entrySet()) {
            if (each.getKey() >= end) {
                pieces.add(new Piece(telling.substring(end, each.getKey()), 0));
                pieces.add(each.getValue());
                end = each.getKey() + each.getValue().text().length();
            }
        }
        pieces.add(new Piece(telling.substring(end).stripTrailing(), 0));
        return pieces;
    }
}
