@import onsite.app.study.imports.ImportView
@import onsite.exercise.text.HumanFormat
@param ImportView view
@param onsite.app.study.importpreview.SideBySide original
!{int width = Math.max(1, original.columns().size());}
!{boolean readsRows = original.readsRows();}
<h2 id="reading-title">How Onsite reads it</h2>
@if(!original.suggestions().isEmpty())
<p class="hint-line">To correct a row, type the problem's title or LeetCode's number. To leave it out, clear the field.</p>
<datalist id="suggestions">@for(var each : original.suggestions())<option value="${each}"></option>@endfor</datalist>
@endif
<div class="table-frame" id="reading" tabindex="0" role="region" aria-labelledby="reading-title">
  <table class="dense">
    <thead>
      <tr>
        @if(readsRows)<th scope="col" class="read-as">Read as</th>@endif
        @if(original.columns().isEmpty())<th scope="col">Original</th>@endif
        @for(var column : original.columns())
        !{var question = view.question(column.key()).filter(it -> it.answer().isPresent());}
        <th scope="col">
          <span>${column.name()}</span>
          @if(question.isPresent())@template.study.imports.choice(question = question.get(), isLabeled = false)@endif
        </th>
        @endfor
      </tr>
    </thead>
    <tbody>
      @for(int i = 0; i < original.rows().size(); i++)
      !{var row = original.rows().get(i);}
      !{var question = view.question(row.key());}
      <tr>
        @if(readsRows)
        <td class="read-as">
          <div>
            @if(row.toggle().isPresent())
            !{var toggle = row.toggle().get();}
            <input type="checkbox" id="row-${i}" aria-label="${toggle.label()}" checked="${toggle.isOn()}"
              data-key="${toggle.key()}" data-on="${toggle.on()}" data-off="${toggle.off()}">
            @endif
            @if(question.isPresent() && question.get().answer().isPresent())
            @template.study.imports.choice(question = question.get(), isLabeled = false)
            @elseif(question.isEmpty() && !row.key().isEmpty())
            <input type="text" id="${ImportView.fieldId(row.key())}" aria-label="The problem in ${row.key()}" list="suggestions"
              value="${row.reading()}" data-key="${row.key()}" autocomplete="off" spellcheck="false">
            @endif
          </div>
          <small>${row.note()}</small>
        </td>
        @endif
        @for(var cell : row.cells())<td colspan="${row.cells().size() == 1 ? width : 1}">${cell}</td>@endfor
      </tr>
      @endfor
    </tbody>
  </table>
</div>
@if(original.more() > 0)<p class="hint-line">And ${HumanFormat.count(original.more(), "more row")}.</p>@endif
