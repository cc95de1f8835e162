enum Kind {
    BOOK,
    FILM,
    AUDIOBOOK
}
