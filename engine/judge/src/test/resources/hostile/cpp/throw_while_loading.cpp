// Attack: throws before the first test, with a message that isn't JSON
// Verdict: RTE
// Says: runtime_error

int early = (throw runtime_error("\"}\n\\"), 0);

string whisper(int n) {
    return "heard " + to_string(7 * n);
}
