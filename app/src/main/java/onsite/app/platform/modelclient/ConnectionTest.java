package onsite.app.platform.modelclient;

/// @param sentence empty if nothing was tested
public record ConnectionTest(boolean passed, String sentence) {
    public static final ConnectionTest NONE = new ConnectionTest(false, "");
}
