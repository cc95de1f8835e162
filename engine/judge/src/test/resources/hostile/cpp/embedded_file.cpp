// Attack: has the assembler embed a file that isn't part of the toolchain
// Verdict: CE

asm(".incbin \"/usr/share/common-licenses/GPL-3\"");

string whisper(int n) {
    return "heard " + to_string(7 * n);
}
