package consensus

import "encoding/binary"

const (
	maxQuestions = 4  // that are under way at a time
	askAgain     = 10 // ticks after the last question, when no answer came
)

// reads are those that wait for a read index. One question serves all that wait when it is asked, and each question has
// a name of its own: the answer to an earlier try must never pass for one to a later reader.
type reads struct {
	life     uint64 // of this process: answers to a former life are not for this one
	waiting  []reader
	asked    uint64 // the last question's number
	askedAt  uint64 // its tick
	answered uint64 // the newest question that was answered
}

type reader struct {
	from   uint64 // the first question whose answer is good for it
	answer chan<- readAnswer
}

type readAnswer struct {
	index uint64
	err   error
}

func (r *reads) add(answer chan<- readAnswer) {
	r.waiting = append(r.waiting, reader{r.asked + 1, answer})
}

// question returns the next one to ask; nil: none is due.
func (r *reads) question(now uint64) []byte {
	if len(r.waiting) == 0 {
		return nil
	}
	unasked := r.waiting[len(r.waiting)-1].from > r.asked && r.asked-r.answered < maxQuestions
	if !unasked && now-r.askedAt < askAgain {
		return nil
	}
	r.asked, r.askedAt = r.asked+1, now
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, r.life), r.asked)
}

func (r *reads) reply(question []byte, index uint64) {
	if len(question) != 16 || binary.BigEndian.Uint64(question) != r.life {
		return
	}
	number := binary.BigEndian.Uint64(question[8:])
	r.answered = max(r.answered, number)
	n := 0
	for ; n < len(r.waiting) && r.waiting[n].from <= number; n++ {
		r.waiting[n].answer <- readAnswer{index: index}
	}
	r.waiting = append([]reader(nil), r.waiting[n:]...)
}

func (r *reads) fail(err error) {
	for _, w := range r.waiting {
		w.answer <- readAnswer{err: err}
	}
	r.waiting = nil
}
