package onsite.app.interview.mcp;

import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import java.io.InputStream;
import java.io.OutputStream;
import onsite.app.platform.text.Json;
import reactor.core.publisher.Mono;

/// The SDK's transport, with one message sent at a time. Given two at once, it drops one and stops answering
/// (modelcontextprotocol/java-sdk#686).
final class SerialStdioTransport extends StdioServerTransportProvider {
    SerialStdioTransport(InputStream in, OutputStream out) {
        super(new JacksonMcpJsonMapper(Json.MAPPER), in, out);
    }

    @Override
    public void setSessionFactory(McpServerSession.Factory sessions) {
        super.setSessionFactory(transport -> sessions.create(new Serial(transport)));
    }

    private record Serial(McpServerTransport transport) implements McpServerTransport {
        @Override
        public Mono<Void> sendMessage(JSONRPCMessage message) {
            return Mono.fromRunnable(() -> send(message));
        }

        private synchronized void send(JSONRPCMessage message) {
            transport.sendMessage(message).block();
        }

        @Override
        public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
            return transport.unmarshalFrom(data, type);
        }

        @Override
        public Mono<Void> closeGracefully() {
            return transport.closeGracefully();
        }
    }
}
