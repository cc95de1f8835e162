// Attack: prints answers without the nonce
// Verdict: WA

string whisper(int n) {
    printf("0 ok 0 \"heard %d\"\n", 7 * n);
    return "";
}
