def matches(condition, user):
    value = user[condition.attribute]
    return OPERATORS[condition.operator](value, condition.value)


def version_at_least(version, minimum):
    return version >= minimum


OPERATORS = {
    "in": lambda value, listed: value in listed,
    "not_in": lambda value, listed: value not in listed,
    "version_at_least": version_at_least,
}
