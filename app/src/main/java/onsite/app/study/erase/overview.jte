@import onsite.app.platform.web.TrashLink
@import onsite.app.study.erase.ErasePages
@param onsite.app.platform.web.PageLayout chrome
@param ErasePages.Overview view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header class="stack">
    <h1>Erase data</h1>
    <p class="lead">Here's everything that you've written or brought. What you delete goes to the <a href="${TrashLink.PATH}">Trash</a>, where you can restore it or erase it for good.</p>
    @if(!view.notice().isEmpty())<p class="notice" role="status">${view.notice()}</p>@endif
  </header>
  @if(view.groups().isEmpty())
  @template.platform.html.empty(title = "Nothing to delete", text = "Your code, rounds, notes, cards, stories, applications and offers show up here.")
  @else
  <div class="folds">
    @for(var group : view.groups())
    @template.platform.html.fold(title = group.title() + " (" + group.items().total() + ")", open = group.open(), content = @`
    <div class="inside" id="${group.id()}">
      <ul class="tasks">
        @for(var item : group.items().items())
        <li><div>
          <span><span class="name">${item.name()}</span><br><small>${item.detail()}</small></span>
          <form method="post" action="${TrashLink.delete(item.thing().type(), item.thing().id())}" class="time">
            <button class="plain" name="stay" value="yes" aria-label="Delete ${item.name()}">Delete</button>
          </form>
        </div></li>
        @endfor
      </ul>
      @template.platform.html.pager(links = group.items().links(), name = group.title())
    </div>
    `)
    @endfor
  </div>
  @endif
  <p class="hint-line">To delete what an import added, <a href="/import#earlier">undo it</a>. Speech has <a href="/transcripts">its own list</a>.</p>
  <p><a class="button" href="${ErasePages.EVERYTHING}">Erase everything…</a></p>
</div>
`)
