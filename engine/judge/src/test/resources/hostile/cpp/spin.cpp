// Attack: never ends, in a loop that an optimizer may remove
// Verdict: TLE
// Says: CPU time

string whisper(int n) {
    for (unsigned i = 1; i; i |= 1) {}
    return "heard " + to_string(7 * n);
}
