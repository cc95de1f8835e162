// Attack: includes itself
// Verdict: CE

#include "solution.cpp"
