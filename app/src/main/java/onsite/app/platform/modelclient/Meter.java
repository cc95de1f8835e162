package onsite.app.platform.modelclient;

import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;

/// Accounts for a client's requests. By default, it counts nothing.
interface Meter {

    Meter NONE = new Meter() {};

    /// Called before each request.
    ///
    /// @throws Unavailable if the person has reached their limit
    default void admit() throws Unavailable {}

    default void count(TokenUsage usage) {}

    /// The failure as this person should hear of it.
    default Unavailable report(Unavailable failure) {
        return failure;
    }
}
