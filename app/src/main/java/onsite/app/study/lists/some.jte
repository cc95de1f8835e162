@param java.util.List<onsite.app.study.lists.ExerciseListItem> items
@param int most
!{var shown = onsite.app.study.lists.VisibleRowRange.of(items.size(), items.stream().map(item -> item.next().isPresent()).toList().indexOf(true), most);}
@if(shown.from() > 0)<details class="more rest"><summary>${shown.from()} earlier</summary>@template.study.lists.rows(items = items.subList(0, shown.from()))</details>@endif
@template.study.lists.rows(items = items.subList(shown.from(), shown.to()))
@if(shown.to() < items.size())<details class="more rest"><summary>${items.size() - shown.to()} more</summary>@template.study.lists.rows(items = items.subList(shown.to(), items.size()))</details>@endif
