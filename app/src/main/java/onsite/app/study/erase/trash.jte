@import onsite.app.platform.store.erasure.Erasable
@import onsite.app.platform.web.TrashLink
@import onsite.app.study.erase.ErasePages
@import onsite.app.study.erase.TrashPages
@param onsite.app.platform.web.PageLayout chrome
@param TrashPages.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header class="stack">
    <h1>Trash</h1>
    <p class="lead">Whatever you delete stays here until you restore it or erase it.</p>
    @if(!view.notice().isEmpty())<p class="notice" role="status">${view.notice()}</p>@endif
  </header>
  @if(view.items().total() == 0)
  @template.platform.html.empty(title = "The Trash is empty", text = "Nothing that you've deleted is left.")
  @else
  <section aria-label="Deleted things">
    <ul class="tasks" id="deleted">
      @for(var item : view.items().items())
      !{var thing = item.thing();}
      <li><div>
        <span><span class="name">${item.name()}</span><br><small>${item.detail()}</small></span>
        <form method="post" action="${TrashLink.restore(thing.type(), thing.id())}" class="time row">
          @if(thing.type() != Erasable.Type.IMPORT)<button class="plain" aria-label="Restore ${item.name()}">Restore</button>@endif
          <a href="${TrashLink.erase(thing.type(), thing.id())}" aria-label="Erase ${item.name()}">Erase…</a>
        </form>
      </div></li>
      @endfor
    </ul>
    @template.platform.html.pager(links = view.items().links(), name = "Trash")
  </section>
  <p><a class="button" href="${TrashPages.EMPTY}">Empty the Trash…</a></p>
  @endif
  <p class="hint-line">To delete more, or to erase everything, open <a href="${ErasePages.PATH}">Erase data</a>.</p>
</div>
`)
