package peer

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
)

// What nodes say is cut into frames: the size of what follows (4 bytes), the kind (1), and that many bytes.
const headSize = 5

type kind byte

const (
	beat     kind = iota // "I am alive": whoever has nothing else to say says this
	greeting             // the first frame in each direction
	message              // of raft
	request              // the beginning of a call
	answer               // and of what came of it: the handler's bytes,
	refusal              // the text of its error,
	unserved             // why there was no handler,
	lost                 // or why nobody knows
	more                 // the next piece of a request or answer
	cancel               // the caller does not wait any longer
	goodbye              // no more calls on this line: the node closes
	data                 // a piece of a copy
	whole                // its end
	broken               // why it has no end
)

// pieceSize is how much is written at once, and so how long the small waits for the large.
const pieceSize = 64 << 10

// begin leaves room for the head of a frame, which close fills in when the rest is there.
func begin(buf []byte) []byte { return append(buf, make([]byte, headSize)...) }

func closeFrame(buf []byte, start int, k kind) []byte {
	binary.BigEndian.PutUint32(buf[start:], uint32(len(buf)-start-headSize))
	buf[start+headSize-1] = byte(k)
	return buf
}

// readHead reads the head of the next frame that is no beat.
func readHead(r *bufio.Reader, limit int) (kind, int, error) {
	for {
		head, err := r.Peek(headSize)
		if err != nil {
			if len(head) > 0 && err == io.EOF {
				err = io.ErrUnexpectedEOF
			}
			return 0, 0, err
		}
		k, size := kind(head[headSize-1]), int(binary.BigEndian.Uint32(head))
		_, _ = r.Discard(headSize)
		if size > limit {
			return 0, 0, fmt.Errorf("a frame of kind %d has %d bytes and may have %d", k, size, limit)
		}
		if k != beat {
			return k, size, nil
		}
		if size != 0 {
			return 0, 0, fmt.Errorf("a beat has %d bytes", size)
		}
	}
}

// readFrame reads the next frame that is no beat. Its payload lies in scratch, if that is large enough.
func readFrame(r *bufio.Reader, limit int, scratch []byte) (kind, []byte, error) {
	k, size, err := readHead(r, limit)
	if err != nil {
		return 0, nil, err
	}
	payload, err := readPayload(r, size, scratch)
	return k, payload, err
}

// grow makes room for more of something that will have so many bytes in the end.
func grow(b []byte, size int) []byte {
	return append(make([]byte, 0, min(size, max(2*cap(b), pieceSize))), b...)
}

// readPayload takes memory as the bytes come, not as a number promises them.
func readPayload(r io.Reader, size int, scratch []byte) ([]byte, error) {
	payload := scratch[:0]
	for len(payload) < size {
		if cap(payload) == len(payload) {
			payload = grow(payload, size)
		}
		n := min(size, cap(payload))
		if _, err := io.ReadFull(r, payload[len(payload):n]); err != nil {
			if err == io.EOF {
				err = io.ErrUnexpectedEOF
			}
			return nil, err
		}
		payload = payload[:n]
	}
	return payload, nil
}
