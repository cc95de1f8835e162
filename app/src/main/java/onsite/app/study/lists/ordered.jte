@param onsite.app.study.lists.OrderedListView view
@param String name
@if(!view.sections().items().isEmpty())
<form method="post" action="/lists/${view.list()}/tick" class="${view.sections().items().getFirst().name().isEmpty() ? null : "folds"}" id="ordered">
  <input type="hidden" name="back" value="${view.address()}">
  @for(var section : view.sections().items())
  @if(section.name().isEmpty())
  @template.study.lists.ordered-rows(rows = section.rows())
  @else
  @template.platform.html.fold(title = section.name(), note = section.tally(), unit = section.unit(), open = true, id = section.id(), content = @`
    @template.study.lists.ordered-rows(rows = section.rows())
  `)
  @endif
  @endfor
</form>
@template.platform.html.pager(links = view.sections().links(), name = name)
@endif
