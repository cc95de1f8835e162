package onsite.systems.run;

/// A system's load generator. Each system has a public class that implements this, named after its main class, such as
/// `ChatClients`. It has a constructor that takes the ports to connect to, a `List<Integer>`, and a constant `WARM_UP`,
/// which is a [WarmUp].
public interface Traffic extends AutoCloseable {
    /// Sends one request and waits for the response. Many threads call this at once.
    ///
    /// @param hot all clients request the same thing, such as one link that went viral
    /// @throws Exception if the request fails
    void request(boolean hot) throws Exception;

    /// Disconnects. Clients that reconnect on their own would otherwise go on forever.
    @Override
    default void close() {}
}
