enum Kind {
    BOOK,
    FILM
}
