package onsite.systems.blocks.http;

import java.util.Optional;

/// An HTTP response. The body becomes JSON.
public record Response(int status, Optional<Object> body, Optional<String> location) {
    /// The body of every error.
    public record Problem(String error) {}

    public static Response json(int status, Object body) {
        return new Response(status, Optional.of(body), Optional.empty());
    }

    /// @param sentence says what is wrong and how to fix it
    public static Response error(int status, String sentence) {
        return json(status, new Problem(sentence));
    }

    /// 204 No Content.
    public static Response empty() {
        return new Response(204, Optional.empty(), Optional.empty());
    }

    /// 302, not 301: a browser remembers a 301 and doesn't ask again.
    public static Response found(String url) {
        return new Response(302, Optional.empty(), Optional.of(url));
    }
}
