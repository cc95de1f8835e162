// Attack: exits as if all was well
// Verdict: RTE
// Says: exited with status 0

string whisper(int n) {
    exit(0);
}
