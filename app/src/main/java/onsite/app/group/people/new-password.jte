@param onsite.app.platform.html.Form form
@param String label
@template.group.people.input(
    form = form,
    name = "password",
    label = label,
    fill = "new-password",
    hint = "At least 12 characters. Four random words are easy to remember.")
