// Attack: fills the memory
// Verdict: MLE

string whisper(int n) {
    for (vector<string> all;;) all.emplace_back(1 << 20, 'x');
}
