@import onsite.app.platform.store.erasure.Erasable
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.PersonalListPages.Attaching view
!{var place = view.place();}
@template.platform.web.layout(chrome = chrome, script = "study/own-list.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="${place.address()}">${place.application().company()}</a></p>
    <h1>Add a list for ${place.application().company()}</h1>
  </header>
  @if(place.attached().isPresent())
  <form method="post" action="/lists/attach" class="row" id="attached">
    <input type="hidden" name="application" value="${place.id().text()}">
    <span>You're using <a href="/lists/${place.attached().get().id()}">${place.attached().get().name()}</a>. A new list replaces it here.</span>
    <button>Detach</button>
  </form>
  @endif
  @template.study.lists.list-form(
      chrome = chrome,
      form = view.form(),
      action = "/lists",
      draft = Erasable.Type.LIST.draft(Erasable.NEW),
      application = place.id().text())
  @if(!place.others().isEmpty())
  <form method="post" action="/lists/attach" class="stack" id="existing">
    <input type="hidden" name="application" value="${place.id().text()}">
    <div class="field">
      <label for="existing-list">Or use one of your lists</label>
      <select id="existing-list" name="list">
        @for(var list : place.others())
        <option value="${list.id()}">${list.name()}</option>
        @endfor
      </select>
    </div>
    <div class="row"><button>Use this list</button></div>
  </form>
  @endif
</div>
`)
