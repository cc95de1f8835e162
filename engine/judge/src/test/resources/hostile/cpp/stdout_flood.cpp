// Attack: prints without end
// Verdict: OLE

string whisper(int n) {
    for (;;) cout << string(1000, 'x');
}
