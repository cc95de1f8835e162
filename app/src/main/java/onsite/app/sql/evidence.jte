@param onsite.app.sql.ExhibitsFigure view
@template.sql.exhibits(exhibits = view.exhibits())
