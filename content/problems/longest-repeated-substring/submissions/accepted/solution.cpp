class Solution {
public:
    string longestDupSubstring(string s) {
        State* root = &states.emplace_back();
        State* whole = root;
        State* best = root;
        for (char added : s) {
            whole = extend(whole, added, root);
            State* repeated = whole->link;
            if (repeated->length > best->length
                || (repeated->length == best->length && repeated->end < best->end)) {
                best = repeated;
            }
        }
        return s.substr(best->end - best->length, best->length);
    }

private:
    // A state of the suffix automaton: all substrings with the same end positions.
    struct State {
        int length = 0; // length of its longest string
        int end = 0; // where its first occurrence ends
        map<char, State*> next;
        State* link = nullptr; // suffix link; null for the root
    };

    deque<State> states; // a deque never moves its elements as it grows

    // Extends the suffix automaton by one character.
    State* extend(State* whole, char added, State* root) {
        State* longer = &states.emplace_back();
        longer->length = longer->end = whole->end + 1;
        State* state = whole;
        while (state && state->next.try_emplace(added, longer).second) {
            state = state->link;
        }
        if (!state) {
            longer->link = root;
            return longer;
        }
        State* seen = state->next[added];
        if (seen->length == state->length + 1) {
            longer->link = seen;
            return longer;
        }
        // Only the shorter strings of this state also end here, so split the state.
        State* shorter = &states.emplace_back(*seen);
        shorter->length = state->length + 1;
        seen->link = shorter;
        longer->link = shorter;
        while (state && state->next[added] == seen) {
            state->next[added] = shorter;
            state = state->link;
        }
        return longer;
    }
};
