@param onsite.app.exercises.sql.ExhibitsFigure view
@template.exercises.sql.exhibits(exhibits = view.exhibits())
