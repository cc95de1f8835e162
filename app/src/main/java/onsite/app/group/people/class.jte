@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.ClassroomPages.View view
!{var classroom = view.classroom(); var links = view.result().links(); String path = "/teaching/classes/" + classroom.n();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections accounts" data-once data-reloads="${path}">
  <header>
    <p class="trail"><a href="/teaching">Teaching</a></p>
    <h1>${classroom.name()}</h1>
    <p class="lead"><a href="/teaching?class=${classroom.n()}">See its assignments</a></p>
  </header>
  @template.group.people.roster-result(result = view.result(), page = path, renew = path + "/renew")
  <form method="post" action="${path}/roster">
    @template.group.people.roster(chrome = chrome, form = view.form(), label = "Who is in this class?")
    <div class="row"><button class="${links.isEmpty() ? "primary" : null} big">Add them</button></div>
  </form>
  @if(!view.members().isEmpty())
  <form method="post" action="${path}/unenroll" aria-labelledby="members">
    <div class="list-head"><h2 id="members">${HumanFormat.count(view.members().size(), "person", "people")}</h2></div>
    <ul class="tasks">
      @for(var member : view.members())
      <li>
        <div>
          <span class="name">${member.name()}</span>
          <span class="time">
            <button class="small" name="person" value="${member.id()}"
                aria-label="Remove ${member.name()} from the class">Remove</button>
          </span>
        </div>
      </li>
      @endfor
    </ul>
  </form>
  @endif
  @if(!view.invitations().isEmpty())
  <form method="post" action="${path}/withdraw" aria-labelledby="invited">
    <div class="list-head"><h2 id="invited">Invited</h2><button class="small" name="invitation" value="all">Withdraw all</button></div>
    <ul class="tasks">
      @for(var row : view.invitations())
      <li>
        <div>
          <span class="name">${row.note()}</span>
          <span class="time">until ${row.until()}</span>
          @template.group.people.renew(row = row, action = path + "/renew")
          <button class="small" name="invitation" value="${row.n()}"
              aria-label="Withdraw ${row.note()}">Withdraw</button>
        </div>
      </li>
      @endfor
    </ul>
  </form>
  @endif
  <div class="folds">
    @if(!view.others().isEmpty())
    @template.platform.html.fold(title = "Add people from the group", content = @`
    <form class="inside" method="post" action="${path}/enroll">
      <fieldset class="choices"><legend>Not in this class</legend>
        @for(var member : view.others())<label><input type="checkbox" name="person" value="${member.id()}"> ${member.name()}</label>@endfor
      </fieldset>
      <div class="row"><button>Add to the class</button></div>
    </form>`)
    @endif
    @template.platform.html.fold(title = "Rename the class", open = !view.form().complaint("name").isEmpty(), content = @`
    <form class="inside" method="post" action="${path}/name">
      @template.group.people.input(form = view.form(), name = "name", label = "Class name", fill = "off")
      <div class="row"><button>Save</button></div>
    </form>`)
    @template.platform.html.fold(title = "Delete the class", content = @`
    <form class="inside" method="post" action="${path}/delete">
      <p>This deletes its assignments and unused invitations for good. Its members keep their accounts and their work.</p>
      <div class="field"><label for="confirmation">Type its name to confirm</label><input type="text" id="confirmation" name="confirmation" autocomplete="off" required></div>
      <div class="row"><button>Delete the class</button></div>
    </form>`)
  </div>
</div>
`)
