package onsite.rubrics;

import java.util.List;

/// A language model that Onsite calls itself.
///
/// @param <E> what it throws when it's unavailable
public interface ChatModel<E extends Exception> {

    /// @param conversation the user's and the model's messages in turn
    String reply(List<String> conversation) throws E;
}
