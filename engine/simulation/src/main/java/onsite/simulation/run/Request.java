package onsite.simulation.run;

import org.jspecify.annotations.Nullable;

/// A client's request, with all the work that it triggers.
final class Request implements CallListener {
    final Client client;
    final double began;
    private @Nullable Background background;

    Request(Client client, double began) {
        this.client = client;
        this.began = began;
    }

    @Override
    public void ended(boolean ok) {
        client.answered(this, ok);
        if (ok && (background == null || background.isDone())) {
            client.done(this, background == null || !background.failed);
        }
    }

    /// Registers asynchronous calls, and returns their callback.
    CallListener background(int calls) {
        if (background == null) {
            background = new Background();
        }
        background.open += calls;
        return background;
    }

    private final class Background implements CallListener {
        private int open;
        private boolean answered;
        private boolean failed;

        /// Called once, when the client gets its response.
        boolean isDone() {
            answered = true;
            return open == 0;
        }

        @Override
        public void ended(boolean ok) {
            open--;
            failed |= !ok;
            if (open == 0 && answered) {
                client.done(Request.this, !failed);
            }
        }
    }
}
