@import onsite.app.study.lists.VisibleRowRange
@param onsite.app.platform.html.Page<onsite.app.study.lists.ExerciseListItem> page
@param String name
@param int most
!{var items = page.items();}
!{int next = items.stream().map(item -> item.next().isPresent()).toList().indexOf(true);}
!{var shown = VisibleRowRange.of(items.size(), next, page.requested() ? items.size() : most);}
@if(shown.from() > 0)
<details class="more rest">
  <summary>${shown.from()} earlier</summary>
  @template.study.lists.rows(items = items.subList(0, shown.from()))
</details>
@endif
@template.study.lists.rows(items = items.subList(shown.from(), shown.to()))
@if(shown.to() < items.size())
<details class="more rest">
  <summary>${page.total() - page.before() - shown.to()} more</summary>
  @template.study.lists.rows(items = items.subList(shown.to(), items.size()))
  @template.platform.html.pager(links = page.links(), name = name)
</details>
@else
@template.platform.html.pager(links = page.links(), name = name)
@endif
