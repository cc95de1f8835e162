@import onsite.app.group.teaching.AssignmentForm
@import onsite.app.group.teaching.AssignmentForm.Type
@import onsite.app.platform.web.PageLayout
@import onsite.exercise.interview.Level
@param PageLayout chrome
@param AssignmentForm view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page teaching">
  <h1>${view.type().title}</h1>
  <p class="lead">
    @if(view.type() == Type.LIST)
    Choose a well-known list, single exercises and lessons, or both.
    @elseif(view.type() == Type.PLAN)
    Everyone gets a daily plan until the due date, fitted to what they already know.
    People who have a plan of their own decide whether to replace it. To see where they get stuck, include a list.
    @else
    Everyone goes through this company's rounds, alone or with a classmate as the interviewer.
    You see how many have finished, but no grades.
    @endif
  </p>
  <form method="post" action="/teaching/${view.type().word}" novalidate>
    <div class="fields">
      @template.platform.html.field(form = view, name = "title", label = "Title (optional)", example = "Week 3", length = AssignmentForm.TITLE_MAX)
      @template.platform.html.field(form = view, name = "due", label = "Due date", example = "Friday")
      @if(!view.classrooms().isEmpty() || view.has("class"))
      @template.platform.html.select(
          form = view,
          name = "class",
          label = "Who gets it",
          options = @`
            <option value="">The whole group</option>
            @for(var each : view.classrooms())
            <option value="${each.n()}"
                selected="${String.valueOf(each.n()).equals(view.value("class"))}">${each.name()}</option>
            @endfor
          `)
      @endif
      @if(view.type() != Type.LIST)
      @template.platform.html.select(
          form = view,
          name = "company",
          label = "Company",
          options = @`
            @if(view.type() == Type.PLAN)<option value="">A typical company</option>@else<option value="">Choose a company</option>@endif
            @for(var company : view.companies())
            <option value="${company.slug().text()}" selected="${company.slug().text().equals(view.value("company"))}">${company.name()}</option>
            @endfor`)
      @template.platform.html.select(
          form = view,
          name = "level",
          label = "Level",
          options = @`@for(var level : Level.values())<option value="${level.id()}" selected="${level.id().equals(view.value("level"))}">${level.label()}</option>@endfor`)
      @endif
      @if(view.type() == Type.PLAN)
      @template.platform.html.field(form = view, name = "hours", label = "Hours per day", hint = "People who have set their own hours keep them.")
      @endif
      @if(view.type() != Type.LOOP)
      @template.platform.html.select(
          form = view,
          name = "list",
          label = "List",
          options = @`<option value="">No list</option>@for(var list : view.lists())<option value="${list.id()}" selected="${list.id().equals(view.value("list"))}">${list.name()}</option>@endfor`)
      @endif
    </div>
    @if(view.type() == Type.LOOP)<input type="hidden" name="seed" value="${view.value("seed")}">@endif
    @if(view.type() == Type.LIST)
    <div class="folds">
      @for(var ofType : view.types())
      <details open="${ofType.chosen() > 0}">
        <summary><span class="what">${ofType.name()}</span></summary>
        <div class="inside">
          @for(var chapter : ofType.chapters().entrySet())
          <fieldset class="choices"><legend>${chapter.getKey()}</legend>
            @for(var exercise : chapter.getValue())
            <label><input type="checkbox" name="exercise" value="${exercise.id().text()}" checked="${view.isChecked(exercise)}">
              <span>${exercise.name()}@if(exercise.id().is(onsite.exercise.ExerciseId.PROBLEM)) <small>${exercise.difficulty().id()}</small>@endif</span></label>
            @endfor
          </fieldset>
          @endfor
        </div>
      </details>
      @endfor
      @if(!view.lessons().isEmpty())
      <details open="${view.hasCheckedLesson()}">
        <summary><span class="what">Lessons and worked designs</span></summary>
        <div class="inside">
          @for(var chapter : view.lessons().entrySet())
          <fieldset class="choices">
            <legend>${chapter.getKey()}</legend>
            @for(var lesson : chapter.getValue())
            <label>
              <input type="checkbox" name="exercise" value="${lesson.id().text()}" checked="${view.isChecked(lesson)}">
              <span>${lesson.title()}</span>
            </label>
            @endfor
          </fieldset>
          @endfor
          <p class="hint-line">If people read a worked design before they try its interview, Onsite won't grade that interview as hire or no hire.</p>
        </div>
      </details>
      @endif
    </div>
    @endif
    <button class="primary big last">Assign</button>
  </form>
</div>
`)
