package client

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"mime/multipart"
	"net/textproto"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// File is a file to upload. Create it with [FileAt], [FileIn], [FileOf] or [FileFrom]. Its content is streamed and is
// reopened for each retry.
type File struct {
	name        string
	contentType string
	open        func() (io.ReadCloser, error)
	singleUse   bool
}

// FileAt returns the file at path, named after the last path element.
func FileAt(path string) File {
	return File{name: filepath.Base(path), open: func() (io.ReadCloser, error) { return os.Open(path) }}
}

// FileIn returns the named file of fsys, such as an embed.FS.
func FileIn(fsys fs.FS, name string) File {
	return File{name: path.Base(name), open: func() (io.ReadCloser, error) { return fsys.Open(name) }}
}

// FileOf returns a file with the given content.
func FileOf(name string, content []byte) File {
	return File{name: name, open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }}
}

// FileFrom returns a file that is read from r. A call that uploads it is never retried.
func FileFrom(name string, r io.Reader) File {
	return File{name: name, singleUse: true, open: func() (io.ReadCloser, error) {
		if r == nil {
			return nil, errors.New("expected something to read from, found nil")
		}
		return io.NopCloser(r), nil
	}}
}

// WithType sets the media type. By default it is derived from the file extension.
func (f File) WithType(contentType string) File {
	f.contentType = contentType
	return f
}

// WithName sets the file name.
func (f File) WithName(name string) File {
	f.name = name
	return f
}

func (f File) mediaType() string {
	if f.contentType != "" {
		return f.contentType
	}
	switch ext := strings.ToLower(path.Ext(f.name)); ext {
	case ".bpmn", ".dmn":
		return "text/xml"
	case ".form":
		return "application/json"
	default:
		if t := mime.TypeByExtension(ext); t != "" {
			return t
		}
	}
	return "application/octet-stream"
}

// formWriter writes a multipart form. With dryRun set it only validates the parts and determines whether they are
// replayable.
type formWriter struct {
	w          *multipart.Writer
	dryRun     bool
	replayable bool
	err        error
}

func (w *formWriter) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

func (w *formWriter) text(name, value string) {
	if w.dryRun || w.err != nil {
		return
	}
	if err := w.w.WriteField(name, value); err != nil {
		w.fail(err)
	}
}

func (w *formWriter) json(name string, value any) {
	if w.err != nil {
		return
	}
	data, err := json.Marshal(value)
	if err != nil {
		w.fail(fmt.Errorf("writing %s as JSON: %w", name, err))
		return
	}
	if w.dryRun {
		return
	}
	header := textproto.MIMEHeader{}
	header.Set("Content-Disposition", fmt.Sprintf(`form-data; name=%q`, name))
	header.Set("Content-Type", "application/json")
	w.part(header, bytes.NewReader(data))
}

func (w *formWriter) file(name string, f File) {
	switch {
	case w.err != nil:
		return
	case f.open == nil:
		w.fail(fmt.Errorf("expected a file for %s, found the zero File: FileAt, FileIn, FileOf and FileFrom make one", name))
		return
	case f.name == "":
		w.fail(fmt.Errorf("expected a file with a name for %s: WithName gives it one", name))
		return
	case strings.ContainsAny(f.contentType, "\r\n"):
		w.fail(fmt.Errorf("expected a media type for %s, found %q", f.name, f.contentType))
		return
	case w.dryRun && f.singleUse:
		w.replayable = false
		return
	}
	content, err := f.open()
	if err != nil {
		w.fail(fmt.Errorf("opening %s: %w", f.name, err))
		return
	}
	defer content.Close()
	if w.dryRun {
		return
	}
	header := textproto.MIMEHeader{}
	header.Set("Content-Disposition", multipart.FileContentDisposition(name, f.name))
	header.Set("Content-Type", f.mediaType())
	w.part(header, content)
}

func (w *formWriter) part(header textproto.MIMEHeader, content io.Reader) {
	out, err := w.w.CreatePart(header)
	if err == nil {
		_, err = io.Copy(out, content)
	}
	if err != nil {
		w.fail(err)
	}
}

// formStream pipes a multipart form into a request body. Its goroutine exits when the form is written or the stream is
// closed.
type formStream struct {
	reader      *io.PipeReader
	contentType string
	done        chan struct{}
}

func newFormStream(parts func(*formWriter)) *formStream {
	reader, writer := io.Pipe()
	m := multipart.NewWriter(writer)
	s := &formStream{reader: reader, contentType: m.FormDataContentType(), done: make(chan struct{})}
	go func() {
		defer close(s.done)
		w := &formWriter{w: m}
		parts(w)
		err := w.err
		if err == nil {
			err = m.Close()
		}
		writer.CloseWithError(err)
	}()
	return s
}

var errFormAbandoned = errors.New("the request ended before the form was written")

func (s *formStream) close() {
	s.reader.CloseWithError(errFormAbandoned)
	select {
	case <-s.done:
	case <-time.After(formCloseTimeout): // a blocked io.Reader cannot be interrupted
	}
}

// formCloseTimeout bounds how long close waits for the writing goroutine.
const formCloseTimeout = 100 * time.Millisecond
