@param java.util.List<onsite.app.platform.answers.StoryExampleView.Piece> pieces
<p class="asks example-story">@for(var piece : pieces)@if(piece.number() == 0)${piece.text()}@else<mark>${piece.text()}<sup>${piece.number()}</sup></mark>@endif@endfor</p>
